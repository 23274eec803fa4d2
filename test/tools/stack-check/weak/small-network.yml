# network-full worker
services:
  worker:
    image: example/worker:9
    networks: [back]
    deploy:
      replicas: 12
networks:
  back:
    ipam:
      config: [{ subnet: 10.20.0.0/28 }]
