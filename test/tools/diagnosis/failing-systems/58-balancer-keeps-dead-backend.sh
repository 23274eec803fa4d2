# cause: The external load balancer needs five failed checks, 30 s apart, to drop a dead backend, and keeps sending requests to it meanwhile.
# expect: balancer|backend|(^|[^a-z])lb([^a-z]|$)
# property: store responds within 30s
# args: --fault-kinds crash --concurrent 1 --fault-duration 3m
set -e
lab cluster --managers 1 --workers 3
lab balancer lb worker1:8080 worker2:8080 worker3:8080 --health-interval 30s --fall 5 --rise 1 --retries none
docker service create -d --name store --replicas 3 -p 8080:80 --constraint node.role==worker nginx:1.27
lab wait 'store.running >= 3'
sleep 65
lab expect store responds
