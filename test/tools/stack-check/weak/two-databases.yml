# two-writers db
services:
  db:
    image: mariadb:11.4
    volumes: ["db:/var/lib/mysql"]
    deploy:
      placement: { constraints: [node.labels.db == yes] }
      update_config: { order: start-first }
volumes:
  db:
