#!/usr/bin/env bash
# The only manager is lost, and its backup is restored on a machine with another address. Commands work there, but
# Raft keeps the old address: the workers do not return, and a second manager costs the quorum. The way out is to
# restore the backup on a machine that has the old address.
set -euo pipefail

lab cluster --managers 1 --workers 2
lab say 'The swarm has one manager and two workers. Two more machines belong to no swarm.'
lab node add --role none spare
lab node add --role none second
docker service create -q --name web --replicas 2 --constraint node.role==worker nginx >/dev/null
address() { docker node inspect self --format '{{.ManagerStatus.Addr}}'; }
ready_workers() { docker node ls --filter role=worker --format '{{.Status}}' | grep -c Ready || true; }
old=$(address)
docker node ls
for node in spare second; do echo "swarm on $node: $(docker --context $node info --format '{{.Swarm.LocalNodeState}}')"; done
lab expect managers 1

lab say 'The only manager is backed up, and then lost.'
ssh manager1 'systemctl stop docker; tar cf /tmp/backup.tar -C /var/lib/docker swarm'
scp manager1:/tmp/backup.tar backup.tar
ls backup.tar
lab crash manager1
if docker node ls; then exit 1; fi
lab expect --not has quorum --message 'the swarm has no quorum'

restore() {
  scp backup.tar "$1":/tmp/backup.tar
  ssh "$1" 'systemctl stop docker; rm -rf /var/lib/docker/swarm; tar xf /tmp/backup.tar -C /var/lib/docker; systemctl start docker'
  export DOCKER_CONTEXT=$1
  docker swarm init --force-new-cluster --advertise-addr eth0 >/dev/null
  sleep 40
  echo "restored on $1 at $(docker info --format '{{.Swarm.NodeAddr}}'): Raft address $(address), $(ready_workers) ready workers"
}

lab say 'The trap: the backup is restored at another address, and the workers do not return.'
restore spare
[ "$(address)" = "$old" ]
[ "$(ready_workers)" = 0 ]
lab expect node worker1 down

lab say 'The new manager, second, tries to join, and times out because it sends its responses to the old address. It already counts for the quorum, so the swarm loses its leader.'
docker --context second swarm join --token "$(docker swarm join-token -q manager)" spare:2377 || true
sleep 30
if docker node ls; then exit 1; fi
lab expect --not leader --message 'there is no leader'

lab say 'The way out: the backup is restored on a machine with the old address, and the workers return.'
lab crash spare second
# A new machine takes the address of the lost one.
lab wipe manager1
lab restart manager1
restore manager1
[ "$(ready_workers)" = 2 ]
lab expect tasks web 2 --message 'the workers have found their manager again'
