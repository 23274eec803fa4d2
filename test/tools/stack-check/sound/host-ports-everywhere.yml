# Every machine has its own door, and a load balancer stands before them.
services:
  door:
    image: haproxy:3.0
    ports:
      - { target: 80, published: 80, mode: host }
      - { target: 443, published: 443, mode: host }
    configs: [{ source: haproxy, target: /usr/local/etc/haproxy/haproxy.cfg }]
    deploy:
      mode: global
      update_config: { parallelism: 1, delay: 10s }
  app:
    image: example/app:5.2
    healthcheck: { test: curl -f localhost:8000/up, interval: 5s, start_period: 60s }
    deploy:
      replicas: 4
      placement: { preferences: [{ spread: node.labels.rack }], max_replicas_per_node: 2 }
configs:
  haproxy: { file: ./haproxy.cfg }
