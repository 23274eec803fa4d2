lab cluster --managers 3 --workers 3
lab property 'eventually web.running = 3'
docker service create -q --name web --replicas 3 --replicas-max-per-node 1 --constraint node.role==worker nginx
lab faults begin
for node in worker1 worker2 worker3; do
  docker node update --availability drain "$node"
  sleep 15
  ssh "$node" systemctl restart docker
  docker node update --availability active "$node"
  sleep 15
done
