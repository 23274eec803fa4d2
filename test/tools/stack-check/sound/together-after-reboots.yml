# Reboots leave both replicas on one machine, which is no worse than one replica.
services:
  web:
    image: example/web:1.9
    ports: ["80:8080"]
    healthcheck:
      test: curl -f localhost:8080/
      interval: 5s
      start_period: 30s
    deploy:
      replicas: 2
      placement: { constraints: [node.role == worker, node.hostname != db-1] }
      update_config: { order: start-first, failure_action: rollback }
  db:
    image: postgres:16
    volumes: ["db:/var/lib/postgresql/data"]
    deploy:
      placement: { constraints: [node.hostname == db-1] }
volumes:
  db:
