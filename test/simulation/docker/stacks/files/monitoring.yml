# Metrics from every machine, kept by one, shown by another; older keys that a stack ignores are still there.
version: "3.7"

services:
  node-exporter:
    image: prom/node-exporter:v1.7.0
    hostname: "{{.Node.Hostname}}"
    user: root
    privileged: false
    volumes:
      - /proc:/host/proc:ro
      - /sys:/host/sys:ro
      - /:/rootfs:ro,rslave
    command: --path.procfs=/host/proc --path.sysfs=/host/sys --collector.filesystem.mount-points-exclude="^/(sys|proc|dev|host|etc)($$|/)"
    networks: [monitoring]
    deploy:
      mode: global
      resources:
        limits: { memory: 128M }
        reservations: { memory: 64M }

  prometheus:
    image: prom/prometheus
    container_name: prometheus
    configs: [{ source: prometheus, target: /etc/prometheus/prometheus.yml }]
    volumes: ["prometheus:/prometheus"]
    networks: [monitoring]
    ports: ["9090:9090"]
    expose: ["9090"]
    restart: unless-stopped
    deploy:
      placement:
        constraints: ["node.role == manager", "node.platform.os != windows"]

  grafana:
    image: grafana/grafana:10.2.0
    env_file: grafana.env
    environment:
      - GF_SECURITY_ADMIN_PASSWORD__FILE=/run/secrets/grafana_admin
      - GF_SERVER_ROOT_URL
    secrets: [grafana_admin]
    networks:
      - monitoring
      - ingress-net
    ports:
      - target: 3000
        published: 3000
    extra_hosts: ["ldap:10.0.0.5"]
    dns: [10.0.0.2, 10.0.0.3]
    dns_search: corp.example.org
    deploy:
      replicas: 1
      labels: { com.example.team: ops }

networks:
  monitoring: { attachable: true, labels: { com.example.team: ops } }
  ingress-net:
    external: { name: proxy_public }

volumes:
  prometheus: {}

configs:
  prometheus: { file: ./prometheus.yml, labels: { com.example.team: ops } }

secrets:
  grafana_admin: { file: ./grafana_admin }
