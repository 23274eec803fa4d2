# cause: The health check has an interval of 2 minutes, so a replacement that is ready in seconds waits that long for its first check.
# expect: health|interval|first (check|probe)
# property: api.running >= 2 within 100s
# args: --fault-kinds crash --concurrent 1
set -e
lab cluster --managers 1 --workers 3
lab image registry.example.com/api:7 --listens-after 3s
docker service create -d --name api --replicas 2 --constraint node.role==worker \
  --health-cmd 'wget -qO- http://localhost/' --health-interval 2m --health-timeout 5s \
  registry.example.com/api:7
lab wait 'api.running >= 2'
