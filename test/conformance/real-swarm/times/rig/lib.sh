# Shared by the scripts. The rig runs several separate swarms at once. The simulator has one swarm, and seeds instead.
# Each trial prints one line of values, separated by tabs. Times are milliseconds after the power cut.
exec 2>&1
rig=; [ ! -d /tmp/nodes ] || rig=1
if [ -n "$rig" ]; then logs=/var/log/rig/$(basename "$0" .sh); mkdir -p "$logs"; trap 'for n in $(ls /tmp/nodes); do cp /tmp/nodes/$n/log $logs/$n.log; done' EXIT; fi
now() { echo $((${EPOCHREALTIME/./} / 1000)); }
load() { if [ -n "$rig" ]; then cut -d' ' -f1 /proc/loadavg; else echo -; fi; }
swarms() {
  lanes=$1 M=$2 W=$3; [ -n "$rig" ] || lanes=1
  lab cluster --managers $((lanes * M)) --workers $((lanes * W)) --fresh >/dev/null
  lab image app:1
  each form
}
each() {
  local pids=
  for lane in $(seq "$lanes"); do
    managers=$(seq -f manager%g $((lane * M - M + 1)) $((lane * M)) | xargs) workers=
    [ "$W" = 0 ] || workers=$(seq -f worker%g $((lane * W - W + 1)) $((lane * W)) | xargs)
    witness=${managers%% *}
    "$@" >"out.$lane" 2>&1 & pids+=" $!"
  done
  wait $pids; for lane in $(seq "$lanes"); do cat "out.$lane"; done
}
d() { timeout 20 docker -c "$witness" "$@"; }
join() { docker -c "$1" swarm join --token "$(d swarm join-token -q "$2")" "$(d info -f '{{.Swarm.NodeAddr}}'):2377" >/dev/null; }
form() { d swarm init --advertise-addr eth0 >/dev/null; for n in ${managers#$witness}; do join "$n" manager; done; for n in $workers; do join "$n" worker; done; }
within() { local end=$(($(now) + $1 * 1000)); shift; until "$@" >/dev/null 2>&1; do [ "$(now)" -lt $end ] || return 1; sleep "${pause-2}"; done; }
whole() { [ "$(d node ls --format '{{.Status}} {{.ManagerStatus}}' | grep -cE '^Ready ?(Leader|Reachable)?$')" = $((M + W)) ]; }
with_status() { d node ls -f role=manager --format '{{.ManagerStatus}} {{.Hostname}}' | sed -n "s/^$1 //p"; }
# The cut meets the swarm's timers in any phase.
rest() { sleep $((5 + RANDOM % 10)).$((RANDOM % 10))$((RANDOM % 10)); }
row() { local IFS=$'\t'; echo "trial$IFS$*"; }

writes() { timeout 0.5 docker -c "$witness" config create "probe-$(now)" /lab/lib.sh; }
last_win() { for n in $managers; do grep -h 'became leader at term' "/tmp/nodes/$n/log"; done | sort | tail -n 1; }
term() { if [ -n "$rig" ]; then last_win | sed -E 's/.*at term ([0-9]+).*/\1/'; else lab log -n 1 | awk '/^[0-9]/ {t = $2} END {print t}'; fi; }
won() { if [ -n "$rig" ]; then echo $(($(date -d "$(last_win | cut -d'"' -f2)" +%s%3N) - from)); else lab outages | awk 'END {printf "%d\n", $2 * 1000}'; fi; }
# lose_leader ROUND: prints the round, the time of the first write, the terms it took, the time of the election's end, and the load.
lose_leader() {
  within 150 whole || { echo "not whole before round $1"; return; }
  [ -n "$rig" ] || [ "$1" != 1 ] || lab measure 'has quorum' >/dev/null
  rest
  local leader=$(with_status Leader) before=$(term) took=never; witness=$(with_status Reachable | head -n 1)
  from=$(now); lab crash "$leader" >/dev/null; sleep 7
  ! pause=0.1 within 120 writes || took=$(($(now) - from))
  row "$1" "$took" $(($(term) - before)) "$(won)" "$(load)"
  echo "$leader" >"off.$lane"
}
returns() { lab restart "$(cat "off.$lane")" >/dev/null; sleep 8; }

has() { [ -n "$(timeout 5 docker -c "$1" ps -q)" ]; }
event() { local on=$1; shift; docker -c "$on" events --since $((from / 1000)) --until $(($(now) / 1000 + 1)) "$@"; }
# lose_worker ROUND: prints the round, the time at which the new container starts, the time at which the node is down, and the load.
lose_worker() {
  [ "$1" != 1 ] || d service create -d --name web --constraint node.role==worker app:1 >/dev/null
  within 100 whole || { echo "not whole before round $1"; return; }
  set -- "$1" $workers; within 60 eval "has $2 || has $3"; rest
  local lost=$2 other=$3; has "$lost" || lost=$3 other=$2
  from=$(now); lab crash "$lost" >/dev/null; sleep 14; within 100 has "$other"
  local started=$(event "$other" -f type=container -f event=start --format '{{.TimeNano}}' | head -n 1)
  local down=$(event "$witness" -f type=node --format '{{.TimeNano}} {{index .Actor.Attributes "state.new"}}' | sed -n 's/ down$//p' | head -n 1)
  row "$1" $((started / 1000000 - from)) $((down / 1000000 - from)) "$(load)"
  echo "$lost" >"off.$lane"
}

# ms DATE: a date of the Engine API, in milliseconds.
ms() { date -d "$1" +%s%3N; }
pull() { for n in $managers $workers; do for image; do docker -c "$n" pull -q "$image" >/dev/null; done; done; }
set_availability() { local availability=$1; shift; for n; do d node update --availability "$availability" "$n" >/dev/null; done; }

# lose_leader_with_replica: prints the time at which the new container starts, the time of the election's end, the terms it took,
# the time at which the node is down, and the load.
lose_leader_with_replica() {
  within 150 whole || { echo "not whole"; return; }
  local leader=$(with_status Leader) others=$(with_status Reachable | xargs) before=$(term) n
  pull app:1
  set_availability pause $others; d service create -d --name web app:1 >/dev/null; within 60 has "$leader"; set_availability active $others
  rest; sleep $((lane / 2))
  set -- $others; witness=$1
  from=$(now); lab crash "$leader" >/dev/null; sleep 30; within 120 eval "has $1 || has $2"
  local started=$(for n in $others; do event "$n" -f type=container -f event=start --format '{{.TimeNano}}'; done | sort | head -n 1)
  local down=$(event "$witness" -f type=node -f "node=$leader" --format '{{.TimeNano}} {{index .Actor.Attributes "state.new"}}' | sed -n 's/ down$//p' | head -n 1)
  row $((started / 1000000 - from)) "$(won)" $(($(term) - before)) $((down / 1000000 - from)) "$(load)"
}

# restart_engine ROUND: prints the round, the time from the end of the old container to the start of the new one,
# the time from the command to the end of the old container, the time that the command took, and the load.
restart_engine() {
  [ "$1" != 1 ] || d service create -d --name web --constraint node.role==worker app:1 >/dev/null
  within 60 has "$workers"; rest
  from=$(now); ssh "$workers" systemctl restart docker; local took=$(($(now) - from))
  sleep 6; within 100 has "$workers"
  # The engine removes the old container as it stops, and a stream of events would delay that stop by 5 s. So read its log.
  local ended=$(ms "$(grep 'shim disconnected" id' "/tmp/nodes/$workers/log" | grep level=info | tail -n 1 | cut -d'"' -f2)")
  local started=$(ms "$(docker -c "$workers" inspect -f '{{.State.StartedAt}}' "$(docker -c "$workers" ps -q)")")
  row "$1" $((started - ended)) $((ended - from)) "$took" "$(load)"
}

update_status() { d service inspect web | jq -r ".[0].UpdateStatus.$1"; }
is_updated() { [ "$(update_status State)" = completed ]; }
is_healthy() { [ "$(d service ls --format '{{.Replicas}}')" = 4/4 ]; }
# update ROUND: prints the round, the time from the start of the update to its completion, and the load.
update() {
  if [ "$1" = 1 ]; then
    pull app:1 app:2
    d service create -d --name web --replicas 4 --constraint node.role==worker --health-cmd true --health-interval 3s app:1 >/dev/null
    within 60 is_healthy
  fi
  sleep $((RANDOM % 4)).$((RANDOM % 10))$((RANDOM % 10))
  d service update -d --image "app:$(($1 % 2 + 1))" web >/dev/null; sleep 20; within 100 is_updated
  row "$1" $(($(ms "$(update_status CompletedAt)") - $(ms "$(update_status StartedAt)"))) "$(load)"
}

# rounds N FUNCTION: calls the function with each number from 1 to N.
rounds() { local round; for round in $(seq "$1"); do "$2" "$round"; done; }
