version: "3.8"
x-service: &service
  deploy: &deploy
    replicas: 2
    update_config: { order: start-first, failure_action: rollback, delay: 5s }
    resources: { limits: { cpus: "0.5", memory: 256M } }
  healthcheck: &check
    test: ["CMD", "wget", "-q", "--spider", "http://localhost:8080/healthz"]
    interval: 10s
    timeout: 3s
    retries: 3
    start_period: 40s
services:
  gateway:
    <<: *service
    image: example/gateway:21
    ports: ["443:8080"]
  users:
    <<: *service
    image: example/users:21
  orders:
    <<: *service
    image: example/orders:21
    environment: { QUEUE: "nats://nats:4222" }
  mail:
    <<: *service
    image: example/mail:21
  nats:
    image: nats:2.10
