# members-apart agent
services:
  agent:
    image: portainer/agent:2.21.0
    environment:
      AGENT_CLUSTER_ADDR: tasks.agent
    volumes:
      - /var/run/docker.sock:/var/run/docker.sock
      - /var/lib/docker/volumes:/var/lib/docker/volumes
    healthcheck:
      test: ["CMD", "/agent", "--health"]
      interval: 10s
    deploy:
      mode: global
