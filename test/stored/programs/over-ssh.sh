#!/usr/bin/env bash
# A swarm made over ssh, as a bootstrap script makes one: addresses from the machines, tokens from the first manager, everybody joins at once.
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

address="$(on $FIRST "hostname -I | awk '{ print \$1 }'")"
log "init at $address"
on $FIRST docker swarm init --advertise-addr "$address" >/dev/null

declare -A token
for role in manager worker; do token[$role]=$(on $FIRST docker swarm join-token -q $role); done

join() {
  local role=$1 node=$2
  on "$node" docker swarm join --token "${token[$role]}" "$address:2377" >/dev/null && log "$node is a $role"
}

# Managers one after the other, for each changes the quorum; workers beside each other.
for node in "${MANAGERS[@]}"; do join manager "$node"; done
jobs=()
for node in "${WORKERS[@]}"; do join worker "$node" & jobs+=($!); done
for job in "${jobs[@]}"; do wait "$job"; done

ready() { docker node ls --format '{{.Status}}' | grep -c Ready; }
until [ "$(ready)" -eq 6 ]; do sleep 1; done
docker node ls
[[ $(docker info --format '{{.Swarm.Managers}} of {{.Swarm.Nodes}}') == "3 of 6" ]]
