# update-stuck front
services:
  front:
    image: nginx:1.27
    ports:
      - { target: 80, published: 80, mode: host }
    healthcheck:
      test: ["CMD", "wget", "-qO-", "localhost"]
      interval: 5s
    deploy:
      replicas: 3
      placement:
        constraints: [node.role == manager]
      update_config:
        order: start-first
        failure_action: rollback
