# cause: The constraint node.role==worker allows only worker1, because the swarm has no other worker.
# expect: constraint|(^|[^e])placement|pinned|pins|tied to|bound to|restricted to|node\.role|only (on )?worker|(one|single|no other) worker
# property: app.running >= 2 within 80s
# args: --fault-kinds crash --concurrent 1 --targets workers
set -e
lab cluster --managers 3 --workers 1
lab image registry.example.com/app:3 --listens-after 45s
docker service create -d --name app --replicas 2 --constraint node.role==worker \
  --health-cmd 'curl -f http://localhost/' --health-interval 5s --health-start-period 2m \
  registry.example.com/app:3
lab wait 'app.running >= 2'
