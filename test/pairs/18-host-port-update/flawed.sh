lab cluster --managers 3 --workers 3
docker service create -q --name edge --replicas 3 --constraint node.role==worker --publish mode=host,published=80,target=8080 \
  --update-order start-first --update-parallelism 1 --update-delay 10s --update-failure-action continue edge:1
lab faults begin
until docker service update -d --image edge:2 edge; do sleep 5; done
