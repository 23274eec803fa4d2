# no-room report
services:
  search:
    image: example/search:2
    deploy:
      replicas: 5
      resources: { reservations: { memory: 5G } }
  report:
    image: example/report:2
    ports: ["80:8080"]
    deploy:
      resources: { reservations: { memory: 5G } }
