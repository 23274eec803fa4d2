lab cluster --managers 3 --workers 3
docker service create -q --name api --replicas 2 --constraint node.role==worker --update-failure-action continue api:1
docker service create -q --name web --replicas 2 --constraint node.role==worker --update-failure-action continue web:1
lab faults begin
for service in api web; do
  docker service update -d --image "$service:2" "$service"
  sleep 20
done
