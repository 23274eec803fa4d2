lab cluster --managers 3 --workers 3
docker swarm update --dispatcher-heartbeat 10s
sleep 30
docker service create -q --name mailer --replicas 1 --constraint node.role==worker mailer:1
