version: "3.7"
services:
  cloud:
    image: nextcloud:29-apache
    ports: ["8080:80"]
    volumes: ["/srv/nextcloud/html:/var/www/html"]
    environment: [MYSQL_HOST=db, REDIS_HOST=cache]
    deploy:
      placement: { constraints: [node.labels.nextcloud == true] }
  db:
    image: mariadb:10.11
    volumes: ["/srv/nextcloud/db:/var/lib/mysql"]
    env_file: ./db.env
    deploy:
      placement: { constraints: [node.labels.nextcloud == true] }
  cache:
    image: redis:7-alpine
