# What is the same everywhere; shop.production.yml has what is not.
version: "3.8"
services:
  web:
    image: shop/web:${TAG-latest}
    environment:
      LOG_LEVEL: debug
      API: http://api:8080
    ports: ["8000:80"]
    deploy: { replicas: 1 }
  api:
    image: shop/api:${TAG-latest}
    environment: { LOG_LEVEL: debug }
    volumes: ["./api:/src:ro"]
