version: "3.8"
services:
  web:
    environment: { LOG_LEVEL: warn }
    ports: ["80:80"]
    deploy:
      replicas: 6
      update_config: { parallelism: 2, order: start-first }
      placement: { max_replicas_per_node: 2 }
  api:
    environment: { LOG_LEVEL: warn }
    volumes: ["api:/src"]
    secrets: [token]
    deploy: { replicas: 4, endpoint_mode: dnsrr }
  mail:
    image: shop/mail:${TAG-latest}
volumes: { api }
secrets:
  token: { external: true }
