# never-back api, never-back api
services:
  api:
    image: example/api:3
    ports: ["80:8080"]
    healthcheck:
      test: curl -f localhost:8080/health
      interval: 5s
      start_period: 30s
    environment:
      DATABASE_URL: mysql://api@db:3306/api
    depends_on: [db]
    deploy:
      replicas: 2
      restart_policy:
        condition: on-failure
        max_attempts: 3
      update_config: { order: start-first, failure_action: rollback }
  db:
    image: mysql:8.4
    volumes: ["db:/var/lib/mysql"]
    deploy:
      placement: { constraints: [node.labels.db == yes] }
volumes:
  db:
