# data-not-in-volume rabbit
services:
  rabbit:
    image: rabbitmq:4-management
    volumes: ["rabbit:/var/lib/rabbitmq"]
    deploy:
      placement: { constraints: [node.labels.queue == yes] }
volumes:
  rabbit:
