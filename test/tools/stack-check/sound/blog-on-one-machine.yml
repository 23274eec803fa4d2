# A small server: one machine has the data, and everything runs there.
version: "3.8"
x-here: &here
  placement:
    constraints: [node.hostname == blog-server]
services:
  wordpress:
    image: wordpress:6.6
    ports: ["80:80"]
    environment:
      WORDPRESS_DB_HOST: db
      WORDPRESS_DB_PASSWORD: ${DB_PASSWORD}
    volumes: ["html:/var/www/html"]
    deploy: *here
  db:
    image: mariadb:11.4
    environment:
      MARIADB_ROOT_PASSWORD: ${DB_PASSWORD}
    volumes: ["db:/var/lib/mysql"]
    deploy: *here
volumes:
  html:
  db:
