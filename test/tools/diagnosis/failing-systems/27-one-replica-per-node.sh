# cause: The limit of one replica per node leaves no machine for the fourth replica when one of four machines is down.
# expect: per.(node|machine)|max.replicas|replicas.max|(one|1) (replica|task) (on|for) each|at most (one|1) 
# property: queue.running >= 4 within 1m
# args: --fault-kinds crash --concurrent 1 --targets workers
set -e
lab cluster --managers 3 --workers 1
lab image registry.example.com/queue:3 --listens-after 20s
docker service create -d --name queue --replicas 4 --replicas-max-per-node 1 \
  --health-cmd 'nc -z localhost 5672' --health-interval 5s --health-start-period 1m \
  registry.example.com/queue:3
lab wait 'queue.running >= 4'
