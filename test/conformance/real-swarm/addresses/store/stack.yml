services:
  nginx:
    image: nginx:1.26
    ports:
      - { published: 80, target: 80, mode: host }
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
      - { published: 81, target: 81, mode: host }
    configs:
      - { source: caddyfile, target: /etc/caddy/Caddyfile }
    deploy:
      mode: global
      endpoint_mode: dnsrr
      placement:
        constraints: [node.role == manager]
  cart:
    image: acme/web:1
    environment:
      REDIS_URL: redis://redis:6379
    deploy:
      replicas: 2
      endpoint_mode: dnsrr
  redis:
    image: redis:8
    deploy:
      endpoint_mode: dnsrr
  manual:
    image: acme/web:1
    deploy:
      endpoint_mode: dnsrr
  blog:
    image: acme/web:1
    healthcheck: { test: wget -qO- 127.0.0.1:8000/health, interval: 5s, start_period: 30s }
    deploy:
      endpoint_mode: dnsrr
      update_config: { order: start-first }
configs:
  sites: { file: ./sites.conf }
  caddyfile: { file: ./Caddyfile }
