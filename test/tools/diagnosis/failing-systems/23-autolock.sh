# cause: Autolock is on, so the only manager stays locked after a restart until an operator enters the unlock key.
# expect: autolock|unlock|(^|[^b])lock(ed|s)
# property: has quorum within 2m
# args: --fault-kinds restart --concurrent 1 --targets managers
set -e
lab cluster --managers 1 --workers 2
docker service create -d --name web --replicas 2 nginx:1.27
lab wait 'web.running >= 2'
docker swarm update --autolock=true > /dev/null
lab wait 10s
