# cause: Autolock is on, so the manager stays locked after its engine restarts until an operator enters the key.
# expect: autolock|auto-lock|unlock|(^|[^b])locked
# property: has quorum within 2m
# args: --fault-kinds daemon-restart --concurrent 1 --targets manager1
set -e
lab cluster --managers 1 --workers 2
docker swarm update --autolock > /dev/null
docker service create -d --name web --replicas 2 nginx:1.27
lab wait 'web.running >= 2'
sleep 10
