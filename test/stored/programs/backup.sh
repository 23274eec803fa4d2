#!/usr/bin/env bash
# A manager is backed up: its engine stops, its state is put aside, it starts again. With two others the swarm goes on meanwhile.
set -euo pipefail

NODE=${1:-manager2}
KEEP=2
stamp=$(date +%Y%m%d-%H%M%S)
backups=/var/backups/swarm

docker service create -d --name web --replicas 3 nginx >/dev/null
lab wait converged web

managers=$(docker node ls --filter role=manager --format '{{.ManagerStatus}}' | grep -cE 'Leader|Reachable')
if [ "$managers" -lt 3 ]; then echo 'a swarm of fewer than three managers would stop' >&2; exit 1; fi
leader=$(docker node ls --format '{{if eq .ManagerStatus "Leader"}}{{.Hostname}}{{end}}' | grep .)
[ "$leader" != "$NODE" ] || { echo "$NODE leads: take another" >&2; exit 1; }

ssh "$NODE" bash -s -- "$backups" "$stamp" "$KEEP" <<'REMOTE'
set -eu
backups=$1 stamp=$2 keep=$3
mkdir -p "$backups" /var/lib/docker/swarm
trap 'systemctl start docker' EXIT
systemctl stop docker
tar -czf "$backups/swarm-$stamp.tar.gz" -C /var/lib/docker swarm
ls -1 "$backups" | sort -r | tail -n +$((keep + 1)) | while read -r old; do rm "$backups/$old"; done
REMOTE

scp "$NODE:$backups/swarm-$stamp.tar.gz" .
test -s "swarm-$stamp.tar.gz"

for _ in {1..30}; do
  status=$(docker node ls --filter "name=$NODE" --format '{{.Status}} {{.ManagerStatus}}')
  [ "$status" = 'Ready Reachable' ] && break
  sleep 2
done
echo "$NODE: $status"
[ "$status" = 'Ready Reachable' ]
lab expect tasks web 3 --say 'the service ran on while a manager was backed up'
