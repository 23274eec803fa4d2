services:
  rabbit:
    image: rabbitmq:4-management
    hostname: rabbit
    ports: ["15672:15672"]
    volumes: ["rabbit:/var/lib/rabbitmq"]
    deploy:
      placement:
        constraints: [node.hostname == queue-1]
  worker:
    image: example/worker:77
    environment: { AMQP: "amqp://rabbit" }
    deploy:
      replicas: 4
      resources:
        limits: { memory: 512M }
        reservations: { memory: 256M }
volumes:
  rabbit:
