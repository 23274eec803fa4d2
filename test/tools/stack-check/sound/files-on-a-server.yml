# Data is on a file server, so services go where they like.
version: "3.8"
services:
  wiki:
    image: requarks/wiki:2
    ports: ["3000:3000"]
    environment: { DB_HOST: db, DB_TYPE: postgres, DB_PASS: "${DB_PASS}" }
    volumes: ["uploads:/wiki/data"]
    deploy:
      update_config: { failure_action: rollback }
  db:
    image: postgres:15
    volumes: ["db:/var/lib/postgresql/data"]
    stop_grace_period: 2m
volumes:
  uploads:
    driver_opts: { type: nfs, o: "addr=10.0.0.5,rw", device: ":/export/wiki" }
  db:
    driver_opts: { type: nfs, o: "addr=10.0.0.5,rw,hard", device: ":/export/wiki-db" }
