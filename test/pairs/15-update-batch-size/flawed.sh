lab cluster --managers 3 --workers 5
lab image shop:1 --healthy-after 60s
lab image shop:2 --healthy-after 60s
docker service create -q --name web --replicas 5 --replicas-max-per-node 1 --constraint node.role==worker \
  --update-order stop-first --update-parallelism 4 --update-delay 10s shop:1
lab faults begin
until docker service update -d --image shop:2 web; do sleep 5; done
