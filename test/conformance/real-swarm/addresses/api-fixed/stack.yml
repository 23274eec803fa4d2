services:
  api:
    image: acme/web:1-alpine
    environment:
      DATABASE_URL: postgres://postgres:example@db/postgres
    ports:
      - { published: 82, target: 8000, mode: host }
    deploy:
      replicas: 2
      endpoint_mode: dnsrr
      update_config: { order: stop-first, failure_action: rollback }
      restart_policy: { condition: any }
      placement:
        constraints: [node.role == worker]
  db:
    image: postgres:17
    environment:
      POSTGRES_PASSWORD: example
    deploy:
      endpoint_mode: dnsrr
      restart_policy: { condition: any }
      placement:
        constraints: [node.role == worker, node.labels.api_db == yes]
    volumes:
      - "db-data:/var/lib/postgresql/data"
volumes:
  db-data: {}
