# A proxy on every manager, two applications behind it.
services:
  proxy:
    image: traefik:v3.6
    command: --providers.swarm --entrypoints.web.address=:80
    ports:
      - { target: 80, published: 80, mode: host }
    volumes:
      - /var/run/docker.sock:/var/run/docker.sock:ro
    networks: [web]
    deploy:
      mode: global
      placement:
        constraints: [node.role == manager]
  shop:
    image: registry.example.com/shop:2.3.1
    networks: [web]
    healthcheck:
      test: ["CMD", "curl", "-f", "http://localhost:3000/health"]
      interval: 10s
      start_period: 30s
    deploy:
      replicas: 3
      labels:
        traefik.http.routers.shop.rule: Host(`shop.example.com`)
        traefik.http.services.shop.loadbalancer.server.port: 3000
        traefik.swarm.lbswarm: "true"
      update_config:
        order: start-first
        failure_action: rollback
  blog:
    image: registry.example.com/blog:1.0.4
    networks: [web]
    healthcheck:
      test: ["CMD", "curl", "-f", "http://localhost:3000/health"]
      interval: 10s
      start_period: 30s
    deploy:
      replicas: 2
      update_config: { delay: 5s }
networks:
  web:
    external: true
