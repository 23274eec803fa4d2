#!/usr/bin/env bash
# The corrected version of maintenance.sh: each step is repeated until it has succeeded, so the script outlasts an
# election or a machine that is away.
#
#   swarmlab campaign sim-scenarios/maintenance-fixed.sh

lab cluster --managers 3 --workers 3
lab property 'eventually web.running = 3'
docker service create -q --name web --replicas 3 --replicas-max-per-node 1 --constraint node.role==worker nginx

lab faults begin

retry() {
  for _ in $(seq 60); do
    "$@" && return
    sleep 5
  done
  echo "giving up: $*" >&2
  exit 1
}

for node in worker1 worker2 worker3; do
  retry docker node update --availability drain "$node"
  sleep 15
  retry ssh "$node" systemctl restart docker
  retry docker node update --availability active "$node"
  sleep 15
done
echo 'All workers have been restarted.'
