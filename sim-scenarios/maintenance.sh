#!/usr/bin/env bash
# Restarts the engine of one worker after another. The script works, and so it does under faults that come afterwards.
# But it does not check its commands: if the leader fails in the middle, a worker stays drained and nobody notices.
#
#   swarmlab campaign sim-scenarios/maintenance.sh
#
# maintenance-fixed.sh is the corrected version.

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
echo 'All workers have been restarted.'
