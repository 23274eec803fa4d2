# One proxy keeps the certificates, on the machine that the domain points to.
services:
  traefik:
    image: traefik:v3.6
    command:
      - --providers.swarm.exposedByDefault=false
      - --certificatesresolvers.le.acme.storage=/letsencrypt/acme.json
    ports:
      - { target: 80, published: 80, mode: host }
      - { target: 443, published: 443, mode: host }
    volumes:
      - letsencrypt:/letsencrypt
      - /var/run/docker.sock:/var/run/docker.sock:ro
    deploy:
      placement: { constraints: ["node.hostname == ${PROXY_HOST}"] }
  whoami:
    image: traefik/whoami
    deploy:
      replicas: 2
      labels:
        - traefik.enable=true
        - traefik.http.routers.whoami.rule=Host(`${DOMAIN:?say which domain}`)
        - traefik.http.services.whoami.loadbalancer.server.port=80
        - traefik.swarm.lbswarm=true
volumes:
  letsencrypt:
