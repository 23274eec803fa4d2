#!/usr/bin/env bash
# Labels of nodes come from a table that somebody keeps in a spreadsheet, and services are placed by them.
set -euo pipefail

printf '\xef\xbb\xbfhost,zone,disk\r\nworker1,a,ssd\r\nworker2,b,ssd\r\nworker3,b,hdd\r\n' > nodes.csv

# Spreadsheets save a mark at the beginning and the line ends of Windows.
clean() { sed $'1s/^\xef\xbb\xbf//; s/\r$//' "$1"; }

IFS=, read -r -a columns < <(clean nodes.csv)
clean nodes.csv | tail -n +2 | while IFS=, read -r -a values; do
  args=()
  for ((i = 1; i < ${#columns[@]}; i++)); do args+=(--label-add "${columns[i]}=${values[i]}"); done
  docker node update "${args[@]}" "${values[0]}" >/dev/null
  # Without -n, ssh would read the rest of the table.
  echo "$(ssh -n "${values[0]}" hostname): ${values[*]:1}"
done

for zone in a b; do
  expected=$(clean nodes.csv | awk -F, -v zone=$zone 'NR > 1 && $2 == zone { count++ } END { print count + 0 }')
  found=$(docker node ls -q --filter "node.label=zone=$zone" | wc -l)
  ((expected == found)) || { echo "zone $zone: $found nodes, not $expected" >&2; exit 1; }
done

docker service create -d --name db --constraint node.labels.disk==hdd -e POSTGRES_PASSWORD=example postgres:16 >/dev/null
docker service create -d --name web --replicas 2 --placement-pref spread=node.labels.zone --constraint node.role==worker nginx >/dev/null
lab wait converged
lab expect tasks db 1 worker3
test "$(docker service ps web --format '{{.Node}}' | sort -u | wc -l)" -eq 2
