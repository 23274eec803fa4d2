# A site whose database keeps its data on a file server.
services:
  web:
    image: example/web:1
    ports: ["80:8080"]
    environment: { DB_HOST: db }
    deploy: { replicas: 3 }
  db:
    image: postgres:17
    environment: { POSTGRES_PASSWORD: example }
    volumes: ["rows:/var/lib/postgresql/data"]
volumes:
  rows:
    driver_opts: { type: nfs, o: addr=192.0.2.1, device: ":/rows" }
