services:
  web:
    command: serve
    environment: {Q: "", NEW: 1}
    ports: ["8080:80", "443:443"]
    volumes: ["/srv/x/:/x:z"]
    healthcheck: {test: [CMD, "true"]}
    deploy: {replicas: 0, placement: {constraints: [node.labels.zone==a]}}
  replica: {extends: {file: compose.yml, service: db}, restart: unless-stopped}
networks: {back: {internal: true}}
