services:
  traefik:
    image: traefik:v3.7
    ports:
      - { published: 80, target: 80, mode: host }
    command:
      - --providers.swarm.exposedbydefault=false
      - --entrypoints.web.address=:80
      - --global.checknewversion=false
    volumes:
      - /var/run/docker.sock:/var/run/docker.sock:ro
    deploy:
      mode: global
      endpoint_mode: dnsrr
      placement:
        constraints: [node.role == manager]
  nginx:
    image: nginx:1.26
    ports:
      - { published: 81, target: 81, mode: host }
    configs:
      - { source: sites, target: /etc/nginx/conf.d/default.conf }
    deploy:
      mode: global
      endpoint_mode: dnsrr
      placement:
        constraints: [node.role == manager]
  caddy:
    image: caddy:2.6
    ports:
      - { published: 82, target: 82, mode: host }
    configs:
      - { source: caddyfile, target: /etc/caddy/Caddyfile }
    deploy:
      mode: global
      endpoint_mode: dnsrr
      placement:
        constraints: [node.role == manager]
  grades:
    image: acme/web:1
    deploy:
      replicas: 3
      endpoint_mode: dnsrr
      update_config: { delay: 5s }
      labels:
        - traefik.enable=true
        - traefik.http.routers.grades.rule=Host(`grades.test`)
        - traefik.http.services.grades.loadbalancer.server.port=8000
  library:
    image: nginx:1.26
    healthcheck: { test: wget -qO- 127.0.0.1, interval: 5s, start_period: 30s }
    deploy:
      replicas: 1
      endpoint_mode: dnsrr
      update_config: { order: start-first }
      labels:
        - traefik.enable=true
        - traefik.http.routers.library.rule=Host(`library.test`)
        - traefik.http.services.library.loadbalancer.server.port=80
  tickets:
    image: acme/web:1
    environment:
      REDIS_URL: redis://redis:6379
    healthcheck: { test: wget -qO- 127.0.0.1:8000/health, interval: 5s, start_period: 30s }
    deploy:
      replicas: 2
      endpoint_mode: dnsrr
      update_config: { order: start-first, parallelism: 2 }
      labels:
        - traefik.enable=true
        - traefik.http.routers.tickets.rule=Host(`tickets.test`)
        - traefik.http.services.tickets.loadbalancer.server.port=8000
        - traefik.http.middlewares.again.retry.attempts=3
        - traefik.http.routers.tickets.middlewares=again
  video:
    image: nginx:1.26
    deploy:
      replicas: 2
      endpoint_mode: dnsrr
      update_config: { order: start-first }
      labels:
        - traefik.enable=true
        - traefik.http.routers.video.rule=Host(`video.test`)
        - traefik.http.services.video.loadbalancer.server.port=80
        - traefik.http.services.video.loadbalancer.healthcheck.path=/
        - traefik.http.services.video.loadbalancer.healthcheck.interval=6s
        - traefik.http.services.video.loadbalancer.healthcheck.timeout=1s
  forum:
    image: acme/web:1
    deploy:
      replicas: 1
      endpoint_mode: dnsrr
  news:
    image: acme/web:1
    deploy:
      replicas: 2
      endpoint_mode: dnsrr
      update_config: { delay: 10s }
  redis:
    image: redis:8
    deploy:
      endpoint_mode: dnsrr
configs:
  sites: { file: ./sites.conf }
  caddyfile: { file: ./Caddyfile }
