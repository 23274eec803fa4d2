# update-loses api
services:
  api:
    image: shop/api:1.4
    ports: ["8080:8080"]
    deploy:
      replicas: 2
