# machine-tied app
services:
  app:
    image: example/app:5.2
    ports: ["80:8000"]
    volumes:
      - /srv/app/uploads:/app/uploads
    deploy:
      update_config: { failure_action: rollback }
