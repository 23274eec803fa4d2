# Databases that stay where their data is, with secrets, configs and limits.
version: "3.9"

services:
  postgres:
    image: postgres:16
    environment:
      POSTGRES_PASSWORD_FILE: /run/secrets/postgres_password
      POSTGRES_DB: app
    secrets:
      - postgres_password
      - source: tls_key
        target: server.key
        uid: "70"
        gid: "70"
        mode: 0400
    configs:
      - source: postgres_conf
        target: /etc/postgresql/postgresql.conf
    command: postgres -c config_file=/etc/postgresql/postgresql.conf
    volumes:
      - type: volume
        source: postgres
        target: /var/lib/postgresql/data
        volume: { nocopy: true }
      - type: tmpfs
        target: /dev/shm
        tmpfs: { size: 268435456 }
    networks: [data]
    stop_grace_period: 1m30s
    stop_signal: SIGINT
    ulimits:
      nofile: { soft: 20000, hard: 40000 }
      nproc: 65535
    deploy:
      placement:
        constraints: [node.labels.postgres == true]
        max_replicas_per_node: 1
      resources:
        limits: { cpus: "2.5", memory: 2G, pids: 500 }
        reservations: { cpus: "0.5", memory: 512M }
      restart_policy: { condition: any, delay: 5s }

  redis:
    image: redis:7@sha256:1e4a0a3f1a5e0a4e2c9f6a9a4c1b6e5d7d3a0f9b8c7d6e5f4a3b2c1d0e9f8a7b
    sysctls: { net.core.somaxconn: 1024 }
    cap_drop: [ALL]
    cap_add: [SETUID, SETGID]
    read_only: true
    networks:
      data:
        aliases: [cache, sessions]
    deploy:
      replicas: 3
      placement:
        preferences:
          - spread: node.labels.zone

networks:
  data:
    internal: true
    ipam:
      config:
        - subnet: 10.20.0.0/16

volumes:
  postgres:
    driver: local
    driver_opts: { type: none, o: bind, device: /srv/postgres }
    labels: { backup: daily }

secrets:
  postgres_password:
    file: ./secrets/postgres_password
  tls_key:
    external: true
    name: wildcard-key-2026

configs:
  postgres_conf:
    file: ./configs/postgresql.conf
    name: postgres-conf-${CONF_VERSION:-7}
    template_driver: golang
