# faults: none
# measure: converged web
# column: update_ms
# spread: the starts and stops of its containers decide it, and it is under 0.5 s on both sides
lab cluster --managers 1 --workers 2
for n in worker1 worker2; do docker -c $n pull -q app:1 >/dev/null; docker -c $n pull -q app:2 >/dev/null; done
docker service create -q --name web --replicas 4 --constraint node.role==worker --health-cmd true --health-interval 3s app:1 >/dev/null
docker service update -q --image app:2 web >/dev/null
