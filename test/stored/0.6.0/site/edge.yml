services:
  traefik:
    image: traefik:v3.3
    command: [--providers.swarm.network=edge_public, --entrypoints.web.address=:80]
    ports: ["80:80"]
    networks: [public]
    volumes: [/var/run/docker.sock:/var/run/docker.sock:ro]
    deploy: { mode: global, placement: { constraints: [node.role == manager] } }
networks:
  public: {}
