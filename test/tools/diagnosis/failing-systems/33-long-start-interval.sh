# cause: The health check has a start interval of 80 s, so a replacement is not checked, and does not become healthy, until 80 s after it starts.
# expect: health|start[ _-]?interval|first (check|probe)
# property: shop_cart.running >= 1 within 75s
# args: --fault-kinds crash --concurrent 1
set -e
lab cluster --managers 1 --workers 2
lab image registry.example.com/cart:2 --listens-after 6s
cat > stack.yml <<'YAML'
services:
  cart:
    image: registry.example.com/cart:2
    healthcheck:
      test: ["CMD-SHELL", "curl -f http://localhost/"]
      interval: 10s
      start_period: 5m
      start_interval: 80s
    deploy:
      placement:
        constraints: [node.role == worker]
YAML
docker stack deploy -c stack.yml shop
lab wait 'shop_cart.running >= 1'
