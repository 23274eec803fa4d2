services:
  traefik:
    image: traefik:v3.7
    command:
      - --providers.swarm.network=shop_front
      - --providers.swarm.exposedbydefault=false
      - --entrypoints.web.address=:80
      - --global.checknewversion=false
    ports:
      - { published: 80, target: 80, mode: host }
    networks: [front]
    volumes:
      - /var/run/docker.sock:/var/run/docker.sock:ro
    deploy:
      mode: global
      endpoint_mode: dnsrr
      placement:
        constraints: [node.role == manager]
  web:
    image: acme/web:1
    environment:
      DATABASE_URL: postgres://postgres:example@db/postgres
    networks: [front, back]
    healthcheck: { test: wget -qO- 127.0.0.1:8000/health, interval: 5s, start_period: 30s }
    deploy:
      replicas: 2
      endpoint_mode: dnsrr
      update_config: { order: start-first, failure_action: rollback }
      labels:
        - traefik.enable=true
        - traefik.http.routers.shop.rule=Host(`shop.test`)
        - traefik.http.services.shop.loadbalancer.server.port=8000
  docs:
    image: nginx:1.26
    networks: [front]
    deploy:
      endpoint_mode: dnsrr
      labels:
        - traefik.enable=true
        - traefik.http.routers.docs.rule=Host(`docs.test`)
        - traefik.http.services.docs.loadbalancer.server.port=80
  db:
    image: postgres:17
    environment:
      POSTGRES_PASSWORD: example
    networks: [back]
    volumes:
      - rows:/var/lib/postgresql/data
    deploy:
      endpoint_mode: dnsrr
      placement:
        constraints: [node.role == worker]
networks:
  front: {}
  back: {}
volumes:
  rows: {}
