# Shared by the scripts of the table. Each round takes one machine away, brings it back, and prints lines `ROUND | WHAT: VALUE`.
exec 2>&1
now() { date +%s; }
# The rig has no systemd, which refuses a fourth start of Docker within a minute.
if [ ! -d /tmp/nodes ]; then
  ssh() { [ "$2 $3" != 'systemctl restart' ] || command ssh "$1" systemctl reset-failed docker; command ssh "$@"; }
fi
managers() { timeout 2 docker -c "$witness" node ls -f role=manager --format '{{.ManagerStatus}} {{.Hostname}}' 2>/dev/null | sed -n "s/^$1 //p"; }

# setup MANAGERS WORKERS MACHINE...: pins two services to each machine, one of them on an overlay.
setup() {
  lab cluster --managers "$1" --workers "$2"; shift 2
  lab image app:1
  witness=manager1
  docker swarm update --task-history-limit 100 >/dev/null
  docker network create -d overlay net >/dev/null
  for node; do
    docker service create -d --name "plain-$node" --constraint "node.hostname==$node" app:1 >/dev/null
    docker service create -d --name "overlay-$node" --constraint "node.hostname==$node" --network net --endpoint-mode dnsrr app:1 >/dev/null
  done
  while docker service ls --format '{{.Replicas}}' | grep -q 0/1; do sleep 1; done
  sleep 5
  : >failed
}

# Writes through the witness, and adds each second in which that fails to the file `failed`. It rests while `quiet` exists.
probe() {
  while [ ! -e stop ]; do
    local from=$(now)
    if [ -e quiet ] || timeout 2 docker -c "$witness" config create "probe-$from" /lab/lib.sh >/dev/null 2>&1; then sleep 1
    else sleep 1; seq "$from" $(($(now) - 1)) >>failed; fi
  done
}
start_probe() { rm -f stop; probe & prober=$!; }
stop_probe() { touch stop; wait "$prober"; }

task() { timeout 2 docker -c "$witness" service ps -q --no-trunc -f desired-state=running "$1-$node"; }
rejected() { docker -c "$witness" service ps "overlay-$node" --format '{{.CurrentState}}' | grep -c ^Rejected; }
is_ready() { [ "$(timeout 2 docker -c "$witness" node inspect "$node" -f '{{.Status.State}}')" = ready ]; }
runs() { local id=$(task "$1"); [ -n "$id" ] && [ -n "$(timeout 2 docker -c "$node" ps -q -f "label=com.docker.swarm.task.id=$id")" ]; }
serves() { timeout 2 docker -c "$node" node ls; }
# after WHAT COMMAND...: the seconds from the machine's return until the command succeeds.
after() {
  local what=$1; shift
  until "$@" >/dev/null 2>&1; do [ $(($(now) - back)) -lt 120 ] || { echo "$what: never"; return; }; sleep 1; done
  echo "$what: $(($(now) - back)) s"
}

# away SECONDS: the probe of a manager's round rests in the middle of a long absence.
away() {
  if [ "$1" -le 50 ] || [[ $node == worker* ]]; then sleep "$1"; return; fi
  sleep 45; touch quiet; sleep $(($1 - 50)); rm quiet; sleep 5
}
engine-restart() { ssh "$node" systemctl stop docker; ssh "$node" systemctl start docker & }
orderly-reboot() { ssh "$node" systemctl stop docker; power-cut "$1"; }
power-cut() { lab crash "$node"; away "$1"; lab restart "$node"; }
isolation() { lab isolate "$node"; away "$1"; lab heal "$node"; }

# round FAULT [SECONDS]: happens to $node, and is observed through the manager $witness.
round() {
  local leader=$(managers Leader) plain=$(task plain) overlay=$(task overlay) earlier=$(rejected) left=$(now) waits=
  "$@"
  back=$(now)
  after 'ready after' is_ready >"$node.1" & waits+=" $!"
  after 'plain task runs after' runs plain >"$node.2" & waits+=" $!"
  after 'overlay task runs after' runs overlay >"$node.3" & waits+=" $!"
  if [[ $node == manager* ]]; then after 'serves commands after' serves >"$node.4"; fi
  wait $waits
  sleep 4
  until [ -n "$(managers Leader)" ] && is_ready && runs plain && runs overlay || [ $(($(now) - back)) -gt 150 ]; do sleep 1; done >/dev/null 2>&1
  sleep 2
  {
    [ "$(managers Leader)" = "$leader" ] && echo 'leader changes: no' || echo 'leader changes: yes'
    awk -v left="$left" -v back="$back" '$1 >= back { later++ } $1 >= left && $1 < back { gone++ }
      END { print "writes fail while it is away: " gone + 0 " s"; print "writes fail after its return: " later + 0 " s" }' failed
    cat "$node".?
    docker -c "$witness" inspect --type task "$plain" -f 'old plain task: {{.Status.State}} {{.Status.Err}}'
    docker -c "$witness" inspect --type task "$overlay" -f 'old overlay task: {{.Status.State}} {{.Status.Err}}'
    echo "rejected overlay tasks: $(($(rejected) - earlier))"
  } | sed -E "s/(No such container).*/\1/; s/^/$* | /"
}

rounds=(engine-restart)
for fault in orderly-reboot power-cut isolation; do rounds+=("$fault 5" "$fault 30" "$fault 120"); done

# manager_rounds STATUS: each round happens to a manager with that status, and another follower is the witness.
manager_rounds() {
  setup 3 0 manager1 manager2 manager3
  for each in "${rounds[@]}"; do
    until [ "$(managers Reachable | wc -l)" = 2 ]; do sleep 1; done
    node=$(managers "$1" | tail -1)
    witness=$(managers Reachable | grep -v "$node" | head -1)
    start_probe; round $each; stop_probe
  done
}
