# cause: A hostname constraint pins the database to worker2, so it cannot be replaced while that machine is down.
# expect: constrain|placement|pinned|only (on )?worker2|node\.hostname|(tied|bound|restricted) to
# property: db.running >= 1 within 2m
# args: --fault-kinds crash --concurrent 1
set -e
lab cluster --managers 3 --workers 3
lab image registry.example.com/db:16 --listens-after 50s
docker service create -d --name db --constraint node.hostname==worker2 \
  --mount type=volume,source=dbdata,target=/data \
  --health-cmd 'nc -z localhost 5432' --health-interval 5s --health-start-period 2m \
  registry.example.com/db:16
lab wait 'db.running >= 1'
