lab cluster --managers 3 --workers 3
docker swarm update --dispatcher-heartbeat 2m
sleep 30
docker service create -q --name mailer --replicas 1 --constraint node.role==worker mailer:1
