version: "3.8"
services:
  cronjob:
    image: crazymax/swarm-cronjob:1.14
    volumes: ["/var/run/docker.sock:/var/run/docker.sock"]
    deploy: { placement: { constraints: [node.role == manager] } }
  backup:
    image: example/backup:4
    volumes: ["/etc/localtime:/etc/localtime:ro"]
    deploy:
      replicas: 0
      labels: { swarm.cronjob.enable: "true", swarm.cronjob.schedule: "0 3 * * *" }
      restart_policy: { condition: none }
  migrate:
    image: example/api:3
    command: ["bin/migrate"]
    deploy: { restart_policy: { condition: none } }
