services:
  traefik:
    image: traefik:v3.7
    command:
      - --providers.swarm.network=proxy_public
      - --entrypoints.websecure.address=:443
      - --entrypoints.websecure.http.tls=true
    ports:
      - { published: 443, target: 443, mode: host }
    networks: [public]
    volumes:
      - /var/run/docker.sock:/var/run/docker.sock:ro
    deploy:
      mode: global
      placement:
        constraints: [node.role == manager]
networks:
  public: {}
