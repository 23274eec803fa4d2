services:
  nginx:
    image: nginx:1.26
    depends_on: [app]
    ports:
      - { published: 81, target: 80, mode: host }
    configs:
      - { source: site, target: /etc/nginx/conf.d/default.conf }
    deploy:
      mode: global
      endpoint_mode: dnsrr
      placement:
        constraints: [node.role == manager]
  app:
    image: acme/web:1-alpine
    environment:
      REDIS_URL: redis://redis:6379
      PORT: 8000
    healthcheck: { test: wget -qO- 127.0.0.1:8000/health, interval: 5s, start_period: 60s }
    deploy:
      update_config: { failure_action: rollback }
      replicas: 2
      endpoint_mode: dnsrr
  redis:
    image: redis:8
    command: redis-server --appendonly yes
    volumes:
      - notes:/data
    deploy:
      endpoint_mode: dnsrr
      placement:
        constraints: [node.role == worker, node.labels.notes_redis == yes]
configs:
  site: { file: ./site.conf }
volumes:
  notes: {}
