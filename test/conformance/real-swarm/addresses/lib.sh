# Real programs on the rig, and a client that sends two requests a second to each site and waits 5 s for each.
# A script sets STACK, and SITES to words of the form NAME:PORT.
# shellcheck shell=bash
exec 2>&1
managers='manager1 manager2 manager3'
workers='worker1 worker2'

# push NAME:TAG LAYER CONFIG
push() {
  local name=$1 layer=/opt/$2 type=application/vnd.docker.distribution.manifest.v2+json
  [[ $name == */* ]] || name=library/$name
  local repository=https://registry.example.com/v2/${name%:*}
  blob() {
    local digest
    digest=sha256:$(sha256sum <"$1" | cut -d' ' -f1)
    curl -sfI "$repository/blobs/$digest" >/dev/null ||
      curl -sf -T "$1" "$(curl -sf -X POST -o /dev/null -w '%header{location}' "$repository/blobs/uploads/")&digest=$digest"
    echo "{\"mediaType\":\"application/vnd.docker.$2\",\"size\":$(stat -c %s "$1"),\"digest\":\"$digest\"}"
  }
  jq -nc --arg name "$name" --arg layer "sha256:$(cat "$layer.id")" \
    "{architecture: \"amd64\", os: \"linux\", comment: \$name, rootfs: {type: \"layers\", diff_ids: [\$layer]},
      config: ($3 | .Env += [\"PATH=/usr/lib/postgresql/17/bin:/usr/sbin:/usr/bin:/bin\"])}" >config.json
  curl -sSf -X PUT -H "Content-Type: $type" "$repository/manifests/${name#*:}" -d "{\"schemaVersion\":2,\"mediaType\":\"$type\",
    \"config\":$(blob config.json container.image.v1+json),\"layers\":[$(blob "$layer.tar.gz" image.rootfs.diff.tar.gzip)]}"
}
push_app() { push "$1" programs '{Env: ["RELEASE='"${1#*:}"'"], Cmd: ["gunicorn", "-w", "2", "-b", "0.0.0.0:8000", "site_app:app"]}'; }
push_nginx() { push "$1" programs '{Cmd: ["nginx", "-g", "daemon off;"], StopSignal: "SIGQUIT"}'; }

# pull MACHINES IMAGE...
pull() {
  local machine image pids=()
  for machine in $1; do
    for image in "${@:2}"; do docker -c "$machine" pull -q "$image" >/dev/null; done &
    pids+=($!)
  done
  wait "${pids[@]}"
}

deploy() { docker stack deploy -d --resolve-image never -c "/lab/$STACK/stack.yml" "$STACK" >/dev/null; }
update() { docker service update -d --no-resolve-image --image "$2" "${STACK}_$1" >/dev/null; }
leader() { docker node ls --format '{{.Hostname}} {{.ManagerStatus}}' | awk '/Leader/ { print $1 }'; }
machines_of() { docker service ps "${STACK}_$1" -f desired-state=running --format '{{.Node}}'; }

print_tasks() {
  echo "   leader $(leader); $(docker stack ps "$STACK" -f desired-state=running --format '{{.Name}}@{{.Node}}' |
    sed -E "s/^${STACK}_//; s/\.[a-z0-9]{25}//; s/anager|orker//" | xargs)"
}

# status SITE MACHINE
status() { curl -s -m 5 -o /dev/null -H "Host: ${1%:*}.test" -w '%{http_code}' "http://$2:${1#*:}/"; }

# Waits until every site has answered on every manager, eight times in a row.
wait_until_up() {
  local site machine good=0 end=$((SECONDS + 120))
  while ((good++ < 8)); do
    for site in $SITES; do for machine in $managers; do [ "$(status "$site" "$machine")" = 200 ] || good=0; done; done
    ((SECONDS < end)) || { echo "   NOT UP"; docker stack ps --no-trunc "$STACK"; exit 1; }
    sleep 0.5
  done
}

# move_to MACHINE SERVICE...: gives each service a task on that machine, in the place of another.
move_to() {
  local machine service from others="$managers $workers"
  for machine in ${others/$1/}; do docker node update --availability pause "$machine" >/dev/null; done
  for service in "${@:2}"; do
    machines_of "$service" | grep -qx "$1" && continue
    from=$(machines_of "$service" | head -1)
    docker -c "$from" rm -f "$(docker -c "$from" ps -qf "name=${STACK}_$service" | head -1)" >/dev/null
  done
  sleep 10
  for machine in ${others/$1/}; do docker node update --availability active "$machine" >/dev/null; done
}

# request SITE MACHINE TENTHS
request() { echo "$3 $(status "$1" "$2")" >>"${1%:*}.log"; }

print_requests() {
  sort -n "$1.log" | awk -v site="$1" '
    { end = $1; marks = marks ($2 == 200 ? "." : $2 == "000" ? "x" : $2 == 404 ? "n" : $2 == 500 ? "E" : "G") }
    $2 != 200 { if (++failed == 1) first = $1; last = $1 }
    END {
      printf "   %s: %d of %d failed, span %.0f s%s\n     %s\n", site, failed, NR, failed ? (last - first) / 10 + 0.5 : 0,
        failed && end - last < 40 ? " STILL FAILING" : "", marks
    }'
}

# observe TITLE SECONDS LOST COMMAND: sends requests while the command takes effect. Clients leave out the machine LOST.
observe() (
  echo "## $1 (at $SECONDS s, load $(cut -d' ' -f1 /proc/loadavg))"
  print_tasks
  rm -f ./*.log
  read -ra doors <<<"${managers/$3/}"
  start=${EPOCHREALTIME/./} round=0
  (eval "$4") &
  while tenths=$(((${EPOCHREALTIME/./} - start) / 100000)) && ((tenths < $2 * 10)); do
    for site in $SITES; do request "$site" "${doors[round % ${#doors[@]}]}" "$tenths" & done
    round=$((round + 1))
    sleep 0.5
  done
  wait
  for site in $SITES; do print_requests "${site%:*}"; done
  print_tasks
)

# lose TITLE MACHINE SECONDS
lose() {
  local others
  read -ra others <<<"${managers/$2/}"
  docker context use "${others[0]}" &>/dev/null
  observe "$1: $2 lost" "$3" "$2" "lab crash $2"
}
