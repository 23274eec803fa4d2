# cause: After the leader is lost, the other managers need an election timeout of at least 10 s before they elect a new one.
# expect: (^|[^s])elect|new leader|vot(e|ing)|leader(ship)? (change|failover)
# property: has quorum within 6s
# args: --fault-kinds crash --concurrent 1 --targets managers
set -e
lab cluster --managers 5 --workers 1
docker service create -d --name web --replicas 3 nginx:1.27
lab wait 'web.running >= 3'
