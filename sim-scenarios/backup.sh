#!/usr/bin/env bash
# Backs up a manager: stop its engine, archive its state, and start it again. The other two managers keep the quorum
# meanwhile.
set -euo pipefail

NODE=${1:-manager2}
KEEP=2
stamp=$(date +%Y%m%d-%H%M%S)
backups=/var/backups/swarm

lab say 'Three managers run the swarm, so one can stop without a loss of the quorum.'
docker service create -d --name web --replicas 3 nginx >/dev/null
lab wait converged web
docker node ls --filter role=manager
lab expect managers 3

managers=$(docker node ls --filter role=manager --format '{{.ManagerStatus}}' | grep -cE 'Leader|Reachable')
if [ "$managers" -lt 3 ]; then echo 'a swarm with fewer than three managers would lose its quorum' >&2; exit 1; fi
leader=$(docker node ls --format '{{if eq .ManagerStatus "Leader"}}{{.Hostname}}{{end}}' | grep .)
[ "$leader" != "$NODE" ] || { echo "$NODE is the leader: choose another manager" >&2; exit 1; }

lab say "Docker stops on $NODE while its state is archived. Then it reconnects, and $leader is still the leader."
lab property 'has quorum'
ssh "$NODE" bash -s -- "$backups" "$stamp" "$KEEP" <<'REMOTE'
set -eu
backups=$1 stamp=$2 keep=$3
mkdir -p "$backups" /var/lib/docker/swarm
trap 'systemctl start docker' EXIT
systemctl stop docker
echo "Docker on $(hostname): $(systemctl is-active docker || true)"
tar -czf "$backups/swarm-$stamp.tar.gz" -C /var/lib/docker swarm
ls -1 "$backups" | sort -r | tail -n +$((keep + 1)) | while read -r old; do rm "$backups/$old"; done
REMOTE

scp "$NODE:$backups/swarm-$stamp.tar.gz" .
test -s "swarm-$stamp.tar.gz"
echo "archived: swarm-$stamp.tar.gz"

for _ in {1..30}; do
  status=$(docker node ls --filter "name=$NODE" --format '{{.Status}} {{.ManagerStatus}}')
  [ "$status" = 'Ready Reachable' ] && break
  sleep 2
done
docker node ls --filter role=manager
[ "$status" = 'Ready Reachable' ]
# The engine has stopped the task that ran there.
lab wait converged web
lab expect tasks web 3 --message 'the service is whole again after the backup'
