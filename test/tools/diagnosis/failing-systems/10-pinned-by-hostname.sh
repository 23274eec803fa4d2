# cause: A hostname constraint pins db to worker1, so no other machine can take over while worker1 is down.
# expect: constraint|(^|[^e])placement|pinned|pins|tied to|bound to|restricted to|only (on )?worker1
# property: db.running >= 1 within 1m
# args: --fault-kinds crash --concurrent 1 --targets workers
set -e
lab cluster --managers 3 --workers 3
lab image postgres:17 --listens-after 25s
docker service create -d --name db --constraint node.hostname==worker1 \
  --mount type=volume,source=pgdata,target=/var/lib/postgresql/data -e POSTGRES_PASSWORD=example \
  --health-cmd 'nc -z localhost 5432' --health-interval 5s --health-start-period 1m \
  postgres:17
lab wait 'db.running >= 1'
