version: "3.8"
services:
  app:
    image: example/app:5.2
    ports: ["80:8000"]
    environment:
      DATABASE_URL: postgres://app:${DB_PASSWORD}@db/app
    healthcheck:
      test: curl -f localhost:8000/up
      interval: 5s
      start_period: 60s
    depends_on: [db]
    deploy:
      replicas: 2
      update_config: { order: start-first, failure_action: rollback }
  db:
    image: postgres:16-alpine
    environment:
      POSTGRES_PASSWORD_FILE: /run/secrets/db_password
    secrets: [db_password]
    volumes: ["db:/var/lib/postgresql/data"]
    stop_grace_period: 1m
    deploy:
      placement:
        constraints: ["node.labels.db == true"]
volumes:
  db:
secrets:
  db_password:
    external: true
