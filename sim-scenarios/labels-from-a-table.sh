#!/usr/bin/env bash
# Sets node labels from a CSV file exported from a spreadsheet, and places services by those labels.
set -euo pipefail

printf '\xef\xbb\xbfhost,zone,disk\r\nworker1,a,ssd\r\nworker2,b,ssd\r\nworker3,b,hdd\r\n' > nodes.csv

# Spreadsheets export a byte order mark and CRLF line endings.
clean() { sed $'1s/^\xef\xbb\xbf//; s/\r$//' "$1"; }

lab say 'Each row of a table becomes the labels of one node.'
IFS=, read -r -a columns < <(clean nodes.csv)
clean nodes.csv | tail -n +2 | while IFS=, read -r -a values; do
  args=()
  for ((i = 1; i < ${#columns[@]}; i++)); do args+=(--label-add "${columns[i]}=${values[i]}"); done
  docker node update "${args[@]}" "${values[0]}" >/dev/null
  # Without -n, ssh would read the rest of the table.
  printf '%s: ' "$(ssh -n "${values[0]}" hostname)"
  docker node inspect "${values[0]}" --format '{{json .Spec.Labels}}'
done

for zone in a b; do
  expected=$(clean nodes.csv | awk -F, -v zone=$zone 'NR > 1 && $2 == zone { count++ } END { print count + 0 }')
  found=$(docker node ls -q --filter "node.label=zone=$zone" | wc -l)
  ((expected == found)) || { echo "zone $zone: $found nodes, not $expected" >&2; exit 1; }
done

lab say 'db needs the label disk=hdd, which worker3 has. web gets one task in zone a, and one in zone b.'
docker service create -d --name db --constraint node.labels.disk==hdd -e POSTGRES_PASSWORD=secret postgres:16 >/dev/null
docker service create -d --name web --replicas 2 --placement-pref spread=node.labels.zone --constraint node.role==worker nginx >/dev/null
lab wait converged
docker service ps db web --format '{{.Name}} on {{.Node}}'
lab expect tasks db 1 worker3
lab expect tasks web 1 worker1 --message 'zone a has one of the two tasks of web'
lab expect tasks web 2
