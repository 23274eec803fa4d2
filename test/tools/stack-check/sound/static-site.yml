version: "3.9"
services:
  web:
    image: nginx:1.27-alpine
    ports: ["80:80", "443:443"]
    configs:
      - source: site
        target: /etc/nginx/conf.d/default.conf
    secrets: [tls.crt, tls.key]
    deploy:
      replicas: 3
      update_config: { parallelism: 1, delay: 10s }
      restart_policy: { condition: any }
configs:
  site:
    name: site-${REVISION:-1}
    file: ./site.conf
secrets:
  tls.crt: { external: true }
  tls.key: { external: true }
