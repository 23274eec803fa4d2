# cause: Every request to web needs db, which a constraint pins to worker1.
# expect: constraint|(^|[^e])placement|pinned|pins|tied to|bound to|restricted to|only (on )?worker1|(needs|depends on|requires|relies on) (the service )?.?db|dependency
# property: web responds within 90s
# args: --fault-kinds crash --concurrent 1 --targets workers
set -e
lab cluster --managers 3 --workers 3
lab image postgres:17 --listens-after 20s
lab image registry.example.com/web:1 --needs db:5432 --if-unavailable waits
docker network create -d overlay backend
docker service create -d --name db --network backend --constraint node.hostname==worker1 \
  -e POSTGRES_PASSWORD=example \
  --health-cmd 'nc -z localhost 5432' --health-interval 5s --health-start-period 1m \
  postgres:17
lab wait 'db.running >= 1'
docker service create -d --name web --replicas 3 --network backend -p 8080:80 registry.example.com/web:1
lab wait 'web.running >= 3'
lab wait web responds
