# never-comes-up db
services:
  db:
    image: postgres:18
    volumes: ["db:/var/lib/postgresql/data"]
    deploy:
      placement: { constraints: [node.labels.db == yes] }
volumes:
  db:
