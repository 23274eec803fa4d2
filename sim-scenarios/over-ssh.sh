#!/usr/bin/env bash
# Bootstraps a swarm over ssh: read the address from the machine, get the tokens from the first manager, and join
# the other nodes.
set -euo pipefail

lab cluster --managers 3 --workers 3 --fresh

FIRST=manager1
MANAGERS=(manager2 manager3)
WORKERS=(worker1 worker2 worker3)
SSH="ssh -o StrictHostKeyChecking=no -o ConnectTimeout=5"

log() { printf '%s %s\n' "$(date +%T)" "$*" >&2; }

on() {
  local node=$1; shift
  $SSH "root@$node" "$@"
}

lab say 'The first machine starts the swarm.'
address="$(on $FIRST "hostname -I | awk '{ print \$1 }'")"
log "init at $address"
on $FIRST docker swarm init --advertise-addr "$address" >/dev/null
docker node ls
lab expect leader $FIRST

declare -A token
for role in manager worker; do token[$role]=$(on $FIRST docker swarm join-token -q $role); done

join() {
  local role=$1 node=$2
  on "$node" docker swarm join --token "${token[$role]}" "$address:2377" >/dev/null && log "$node is a $role"
}

lab say 'Managers join one at a time, because each changes the quorum. Workers join in parallel.'
for node in "${MANAGERS[@]}"; do join manager "$node"; done
jobs=()
for node in "${WORKERS[@]}"; do join worker "$node" & jobs+=($!); done
for job in "${jobs[@]}"; do wait "$job"; done

ready() { docker node ls --format '{{.Status}}' | grep -c Ready; }
until [ "$(ready)" -eq 6 ]; do sleep 1; done
docker node ls
[[ $(docker info --format '{{.Swarm.Managers}} of {{.Swarm.Nodes}}') == "3 of 6" ]]
lab expect managers 3
