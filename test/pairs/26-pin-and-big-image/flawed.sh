lab cluster --managers 3 --workers 2
lab image ranker:1 --pull 3m
cat > stack.yml <<'EOF'
services:
  web:
    image: web:1
    ports: ["80:80"]
    deploy:
      replicas: 3
  sessions:
    image: memcached:1.6
    deploy:
      placement:
        constraints: [node.hostname == worker1]
  ranker:
    image: ranker:1
    deploy:
      replicas: 1
      placement:
        max_replicas_per_node: 1
EOF
docker stack deploy --detach=false -c stack.yml shop
