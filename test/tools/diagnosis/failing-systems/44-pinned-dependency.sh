# cause: Every request to the site needs the session store, which a constraint pins to worker1.
# expect: constrain|placement|pinned|only (on )?worker1|node\.hostname|(tied|bound|restricted) to
# property: site responds within 2m
# args: --fault-kinds crash --concurrent 1
set -e
lab cluster --managers 1 --workers 3
lab image registry.example.com/sessions:7 --listens-after 25s
lab image registry.example.com/site:5 --needs sessions:6379 --if-unavailable waits
docker network create -d overlay backend
docker service create -d --name sessions --network backend --constraint node.hostname==worker1 \
  --health-cmd 'nc -z localhost 6379' --health-interval 5s --health-start-period 1m \
  registry.example.com/sessions:7
lab wait 'sessions.running >= 1'
docker service create -d --name site --replicas 3 --network backend -p 8080:80 registry.example.com/site:5
lab wait 'site.running >= 3'
lab wait site responds
