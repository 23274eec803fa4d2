#!/usr/bin/env bash
# Reboots all machines one at a time: drain, reboot, wait, reactivate. The service keeps running. A follower's reboot
# costs no write. The leader goes last, so that there is only one election.
set -euo pipefail

lab say 'web has four replicas. The script requires that at least two keep running.'
docker service create -d --name web --replicas 4 -p 8080:80 nginx >/dev/null
lab wait converged web
lab property 'web.running >= 2'
lab property 'has quorum within 30s'
docker service ls
lab expect tasks web 4

state() { docker node inspect "$1" --format '{{.Status.State}} {{with .ManagerStatus}}{{.Reachability}}{{end}}'; }
show() { docker node ls --filter "name=$1" --format '{{.Hostname}}: {{.Status}}, {{.Availability}}'; }
managers() { docker node ls --filter role=manager --format '{{.ManagerStatus}} {{.Hostname}}' | sed -n "s/^$1 //p" | sort; }

wait_for() {
  local what=$1 tries=0; shift
  until "$@" 2>/dev/null; do
    ((++tries < 60)) || { echo "$what: timed out" >&2; exit 1; }
    sleep 2
  done
}

is_empty() { ! docker node ps "$1" --format '{{.CurrentState}}' | grep -q '^Running'; }
is_whole() { [ "$(docker service ls --filter name=web --format '{{.Replicas}}')" = 4/4 ]; }
is_gone() { [[ $(state "$1") =~ ^(down|unknown) ]]; }
# A manager can be ready before it counts for the quorum again: its agent may have reached another manager.
is_back() { [[ $(state "$1") =~ ^ready\ (reachable)?$ ]]; }

for node in $(docker node ls --filter role=worker --format '{{.Hostname}}' | sort) $(managers Reachable) $(managers Leader); do
  lab say "$node is drained, rebooted and made active again."
  other=$(managers '[A-Za-z]*' | grep -vx "$node" | sed -n 1p)
  export DOCKER_CONTEXT=$other
  docker node update --availability drain "$node" >/dev/null
  wait_for "waiting for $node to drain" is_empty "$node"
  wait_for 'waiting for the replacements' is_whole
  show "$node"
  # The reboot drops the ssh connection.
  ssh "$node" sudo reboot || test $? -eq 255
  wait_for "waiting for $node to go down" is_gone "$node"
  show "$node"
  wait_for "waiting for $node to return" is_back "$node"
  docker node update --availability active "$node" >/dev/null
  show "$node"
  printf 'a request is answered by '
  curl -fsS "$other:8080"
  lab expect node "$node" ready
done

lab wait converged web
lab expect tasks web 4 --message 'four tasks of web run after every machine was rebooted'
