# A reverse proxy on every node, with ports of the nodes themselves, and two sites behind it.
version: "3.8"

x-site: &site
  networks: [public]
  logging: &logging
    driver: json-file
    options: { max-size: 10m, max-file: "3" }

services:
  proxy:
    image: traefik:v2.10
    command:
      - --providers.docker.swarmMode=true
      - --providers.docker.exposedByDefault=false
      - --entrypoints.web.address=:80
      - --entrypoints.websecure.address=:443
    ports:
      - { target: 80, published: 80, protocol: tcp, mode: host }
      - { target: 443, published: 443, protocol: tcp, mode: host }
    volumes:
      - /var/run/docker.sock:/var/run/docker.sock:ro
      - certificates:/letsencrypt
    networks: [public]
    logging: *logging
    deploy:
      mode: global
      placement:
        constraints:
          - node.role == manager
      update_config: { order: stop-first, failure_action: rollback, delay: 5s }
      labels:
        traefik.enable: "true"

  blog:
    <<: *site
    image: ghost:5
    environment:
      url: https://blog.${DOMAIN:-example.org}
      NODE_ENV: production
    deploy:
      replicas: 2
      endpoint_mode: dnsrr
      labels:
        - traefik.enable=true
        - traefik.http.routers.blog.rule=Host(`blog.${DOMAIN:-example.org}`)
        - traefik.http.services.blog.loadbalancer.server.port=2368

  shop:
    <<: *site
    image: nginx:1.25-alpine
    healthcheck:
      test: ["CMD", "wget", "-q", "--spider", "http://localhost/"]
      interval: 15s
      timeout: 3s
      retries: 3
      start_period: 10s
    deploy:
      replicas: 3
      update_config: { parallelism: 1, delay: 10s, order: start-first, max_failure_ratio: 0.2 }
      rollback_config: { parallelism: 0, order: stop-first }

networks:
  public:
    driver: overlay
    attachable: true
    driver_opts: { encrypted: "" }

volumes:
  certificates:
