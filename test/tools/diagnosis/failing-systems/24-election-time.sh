# cause: After the leader is lost, the other managers wait 10 to 19 s before they elect a new one, which is longer than the limit.
# expect: (^|[^s])elect|new leader|another leader|failover|fail-over|vote
# property: has quorum within 8s
# args: --fault-kinds crash --concurrent 1 --targets managers
set -e
lab cluster --managers 5 --workers 2
docker service create -d --name web --replicas 3 nginx:1.27
lab wait 'web.running >= 3'
