#!/usr/bin/env bash
# Machines are rebooted one after the other: drained, restarted, awaited, taken back. The service answers all the while.
set -euo pipefail

docker service create -d --name web --replicas 4 -p 8080:80 nginx >/dev/null
lab wait converged web

state() { docker node inspect "$1" --format '{{.Status.State}} {{.Spec.Availability}}'; }

wait_for() {
  local what=$1 tries=0; shift
  until "$@"; do
    ((++tries < 60)) || { echo "$what: given up" >&2; exit 1; }
    sleep 2
  done
}

is_empty() { [ -z "$(docker node ps "$1" --filter desired-state=running -q)" ]; }
is_ready() { [[ $(state "$1") == ready* ]]; }
is_down() { [[ $(state "$1") == down* ]]; }

for node in $(docker node ls --filter role=worker --format '{{.Hostname}}' | sort); do
  echo "== $node"
  docker node update --availability drain "$node" >/dev/null
  wait_for "$node drains" is_empty "$node"
  # The connection ends with the machine.
  ssh "$node" sudo reboot || test $? -eq 255
  wait_for "$node goes down" is_down "$node"
  wait_for "$node comes back" is_ready "$node"
  docker node update --availability active "$node" >/dev/null
  curl -fsS manager1:8080
done

lab wait converged web
lab expect tasks web 4 --say 'four tasks of web run after every worker was rebooted'
