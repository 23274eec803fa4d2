# machine-tied web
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
      placement: { constraints: [node.hostname == node-2] }
      update_config: { order: start-first, failure_action: rollback }
