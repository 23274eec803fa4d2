# never-comes-up login
services:
  login:
    image: quay.io/keycloak/keycloak:26.0
    command: start --db postgres
    ports: ["8080:8080"]
    healthcheck:
      test: ["CMD-SHELL", "exec 3<>/dev/tcp/localhost/9000"]
      interval: 5s
      retries: 3
    deploy:
      update_config: { order: start-first }
