services:
  web:
    image: shop/web:1
    environment:
      DATABASE_URL: postgres://shop@db/shop
    networks: [proxy_public, data_private]
    healthcheck: { test: wget -qO- localhost:8000/health, interval: 5s, start_period: 30s }
    deploy:
      replicas: 2
      update_config: { order: start-first, failure_action: rollback }
      labels:
        - traefik.http.routers.shop.rule=Host(`shop.example`)
        - traefik.http.services.shop.loadbalancer.server.port=8000
  docs:
    image: nginx:1.27
    deploy:
      labels:
        - traefik.http.routers.docs.rule=Host(`docs.example`)
        - traefik.http.services.docs.loadbalancer.server.port=80
networks:
  proxy_public: { external: true }
  data_private: { external: true }
