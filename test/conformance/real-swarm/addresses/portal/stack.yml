services:
  traefik:
    image: traefik:v3.7
    ports:
      - { published: 80, target: 80, mode: host }
    networks: [front]
    configs:
      - { source: traefik, target: /etc/traefik/traefik.yml }
    volumes:
      - /var/run/docker.sock:/var/run/docker.sock:ro
    deploy:
      mode: global
      endpoint_mode: dnsrr
      placement:
        constraints: [node.role == manager]
  auth:
    image: acme/auth:1
    networks: [front]
    deploy:
      endpoint_mode: dnsrr
      labels:
        - traefik.enable=true
        - traefik.http.middlewares.login.forwardauth.address=http://auth:8000/health
        - traefik.http.services.auth.loadbalancer.server.port=8000
        - traefik.http.routers.auth.rule=Host(`auth.test`)
  admin:
    image: acme/web:1
    networks: [front]
    healthcheck: { test: wget -qO- 127.0.0.1:8000/health, interval: 5s, start_period: 30s }
    deploy:
      replicas: 2
      endpoint_mode: dnsrr
      update_config: { order: start-first }
      labels:
        - traefik.enable=true
        - traefik.http.routers.admin.rule=Host(`admin.test`)
        - traefik.http.routers.admin.middlewares=login@swarm
        - traefik.http.services.admin.loadbalancer.server.port=8000
  wiki:
    image: nginx:1.26
    networks: [front]
    deploy:
      replicas: 3
      endpoint_mode: dnsrr
      update_config: { delay: 20s }
      labels:
        - traefik.enable=true
        - traefik.http.routers.wiki.rule=Host(`wiki.test`)
        - traefik.http.services.wiki.loadbalancer.server.port=80
        - traefik.http.services.wiki.loadbalancer.healthcheck.path=/
        - traefik.http.services.wiki.loadbalancer.healthcheck.interval=3s
        - traefik.http.services.wiki.loadbalancer.healthcheck.timeout=2s
  orders:
    image: acme/web:1
    environment:
      DATABASE_URL: postgres://postgres:example@db/postgres
    networks: [front, back]
    deploy:
      endpoint_mode: dnsrr
      labels:
        - traefik.enable=true
        - traefik.http.routers.orders.rule=Host(`orders.test`)
        - traefik.http.services.orders.loadbalancer.server.port=8000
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
        constraints: [node.hostname == worker1]
configs:
  traefik: { file: ./traefik.yml }
networks:
  front: {}
  back: {}
volumes:
  rows: {}
