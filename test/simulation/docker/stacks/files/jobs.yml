# Jobs: a migration that runs once, a batch on several nodes, a clean-up on all.
services:
  migrate:
    image: registry.example.org:5000/shop/migrate:2.4
    command: ["migrate", "--to", "latest"]
    deploy:
      mode: replicated-job
      replicas: 1
      restart_policy: { condition: on-failure, max_attempts: 5 }

  batch:
    image: registry.example.org:5000/shop/batch
    deploy:
      mode: replicated-job
      replicas: 10
      resources:
        reservations:
          generic_resources:
            - discrete_resource_spec: { kind: gpu, value: 1 }

  clean:
    image: alpine
    entrypoint: sh -c "rm -rf /cache/*"
    volumes: ["/var/cache/shop:/cache"]
    deploy:
      mode: global-job
