version: "3.7"
services:
  prometheus:
    image: prom/prometheus:v2.53.0
    ports: ["9090:9090"]
    volumes: ["prometheus:/prometheus"]
    configs:
      - { source: prometheus, target: /etc/prometheus/prometheus.yml }
    deploy:
      placement:
        constraints: [node.labels.monitoring == true]
  grafana:
    image: grafana/grafana:11.1.0
    ports: ["3000:3000"]
    volumes: ["grafana:/var/lib/grafana"]
    deploy:
      placement:
        constraints: [node.labels.monitoring == true]
  node-exporter:
    image: prom/node-exporter:v1.8.1
    volumes: ["/proc:/host/proc:ro", "/sys:/host/sys:ro", "/:/rootfs:ro"]
    deploy: { mode: global }
  cadvisor:
    image: gcr.io/cadvisor/cadvisor:v0.49.1
    volumes: ["/:/rootfs:ro", "/var/run:/var/run:ro", "/sys:/sys:ro", "/var/lib/docker/:/var/lib/docker:ro"]
    deploy: { mode: global }
volumes:
  prometheus:
  grafana:
configs:
  prometheus:
    file: ./prometheus.yml
