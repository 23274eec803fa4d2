# cause: The health check interval is 2 minutes, so a replacement that is ready at once waits that long for its first check.
# expect: health|interval|first (check|probe)
# property: web.running >= 2 within 75s
# args: --fault-kinds crash --concurrent 1 --targets workers
set -e
lab cluster --managers 1 --workers 3
docker service create -d --name web --replicas 2 --constraint node.role==worker \
  --health-cmd 'curl -f http://localhost/' --health-interval 2m \
  nginx:1.27
lab wait 'web.running >= 2'
