version: "3.8"
x-top: {b: 1}
services:
  web:
    image: reg.example.com/web:${TAG:-${OTHER:-1}}
    build: {context: api, args: [V=1, TAG, NOPE], target: prod, platforms: [linux/amd64]}
    command: sh -c 'echo $$HOME'
    env_file: app.env
    environment: [Q=$Q, R, U, E=, "M=${MISSING}", "P=${TAG:+set}"]
    ports: ["8080:80", "127.0.0.1:53:53/udp", 90, {target: 1, published: 2, mode: host}, {target: 3}]
    volumes: ["./x:/x:ro", "data:/d", /anon, {type: bind, source: ./y, target: /y}]
    depends_on: [db]
    secrets: [s, {source: e, target: t, mode: 0440}]
    configs: [c]
    extra_hosts: ["a:1.2.3.4"]
    networks: {back: {aliases: [w]}, out: }
    healthcheck: {test: curl x, interval: 90s, retries: 2}
    logging: {driver: json-file, options: {max-file: "3"}}
    stop_grace_period: 1m
    x-own: 1
    deploy:
      replicas: $N
      labels: [a=b, t=true]
      resources: {limits: {cpus: "0.50", memory: 64M}, reservations: {cpus: 1}}
      update_config: {order: start-first, delay: 5s}
      placement: {constraints: [node.role==worker]}
      restart_policy: {condition: on-failure}
  db: {image: postgres, mem_limit: 1g, platform: linux/amd64, shm_size: 1g, ulimits: {nofile: 5}, restart: always}
  job: {build: .}
  dev: {image: x, profiles: [dev]}
networks: {back: {driver: overlay, attachable: true}, out: {external: true}, unused: }
volumes: {data: , unused: }
secrets: {s: {file: s.txt}, e: {external: true}}
configs: {c: {file: s.txt, name: c1}}
