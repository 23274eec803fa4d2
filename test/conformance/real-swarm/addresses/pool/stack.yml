services:
  app:
    image: acme/web:1
    command: gunicorn -w 2 --threads 4 -b 0.0.0.0:8000 site_app:app
    environment: { REDIS_URL: "redis://redis:6379" }
    ports: [{ published: 83, target: 8000, mode: host }]
    deploy:
      endpoint_mode: dnsrr
      placement: { constraints: [node.role == manager] }
  redis:
    image: redis:8
    deploy:
      endpoint_mode: dnsrr
      placement: { constraints: [node.role == worker] }
