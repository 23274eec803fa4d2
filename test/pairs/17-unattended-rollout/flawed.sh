lab cluster --managers 3 --workers 4
lab image billing:1 --healthy-after 5s
lab image billing:2 --healthy-after 5s
docker service create -q --name billing --replicas 6 --constraint node.role==worker \
  --update-parallelism 1 --update-delay 20s --update-monitor 1m billing:1
lab faults begin
until docker service update -d --image billing:2 billing; do sleep 5; done
