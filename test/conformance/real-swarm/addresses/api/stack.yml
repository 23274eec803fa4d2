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
      update_config: { order: start-first }
      restart_policy: { condition: on-failure }
      placement:
        constraints: [node.role == worker]
  db:
    image: postgres:17
    environment:
      POSTGRES_PASSWORD: example
    deploy:
      endpoint_mode: dnsrr
      restart_policy: { condition: on-failure }
      placement:
        constraints: [node.role == worker]
