# cause: The stop-first update takes one of the two replicas away until its slow successor is healthy, so a crash of the other leaves none.
# expect: stop.first|start.first|updat|rollout|roll-out
# property: api.running >= 1 within 30s
# args: --fault-kinds crash --concurrent 1 --targets workers
set -e
lab cluster --managers 1 --workers 4
lab image registry.example.com/api:1 --listens-after 75s
lab image registry.example.com/api:2 --listens-after 75s
docker service create -d --name api --replicas 2 --replicas-max-per-node 1 --constraint node.role==worker \
  --update-order stop-first --update-parallelism 1 \
  --health-cmd 'curl -f http://localhost/' --health-interval 5s --health-start-period 3m \
  registry.example.com/api:1
lab wait 'api.running >= 2'
lab wait converged api
lab faults begin
docker service update -d --image registry.example.com/api:2 api
lab wait 5s
lab wait --timeout 10m update api ended || true
