# cause: The limit of one replica per node leaves no machine for the lost task, because there are as many replicas as machines.
# expect: per[ _-](node|machine|host)|max[ _-]?replicas|replicas[ _-]max|(one|1) (replica|task) (on|for) each
# property: cache.running >= 4 within 90s
# args: --fault-kinds crash --concurrent 1 --targets workers
set -e
lab cluster --managers 1 --workers 3
lab image registry.example.com/cache:7 --listens-after 30s
docker service create -d --name cache --replicas 4 --replicas-max-per-node 1 \
  --health-cmd 'nc -z localhost 6379' --health-interval 5s --health-start-period 1m \
  registry.example.com/cache:7
lab wait 'cache.running >= 4'
