# cause: The dispatcher heartbeat is 1 minute, so the managers need up to 3 minutes to notice that a machine is down.
# expect: heartbeat|notice|detect|(not|until|before)[^.]*(mark|declar)[^.]*down|still[^.]*(counts?|considers?|listed|shown)[^.]*ready
# property: api.running >= 3 within 90s
# args: --fault-kinds crash --concurrent 1 --targets workers
set -e
lab cluster --managers 3 --workers 3
docker swarm update --dispatcher-heartbeat 1m
docker service create -d --name api --replicas 3 --constraint node.role==worker registry.example.com/api:1
lab wait 'api.running >= 3'
lab wait 15s
