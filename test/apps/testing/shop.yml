services:
  db:
    image: nginx
    deploy:
      placement:
        constraints: [node.labels.disk == ssd]
      resources:
        reservations: { cpus: "12" }
