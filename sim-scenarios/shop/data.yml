services:
  db:
    image: postgres:17
    environment:
      POSTGRES_PASSWORD: ${DB_PASSWORD}
    networks: [private]
    volumes:
      - rows:/var/lib/postgresql/data
    deploy:
      placement:
        constraints: [node.hostname == worker1]
networks:
  private: {}
volumes:
  rows: {}
