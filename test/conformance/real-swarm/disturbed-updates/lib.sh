# Shared by the generated scripts of updates. They poll rarely, so that the machine stays idle.
exec 2>&1
# prepare MANAGERS WORKERS
prepare() {
  lab cluster --managers "$1" --workers "$2" >/dev/null
  lab image app:1; lab image app:2; lab image app:3; lab image --missing app:gone
  lab image app:now --exit 1 --after 0s; lab image app:later --exit 1 --after 2s
}
# within SECONDS COMMAND...: waits until the command succeeds.
within() { local end=$(($(date +%s) + $1)); shift; until "$@" >/dev/null 2>&1; do [ $(date +%s) -lt $end ] || return 1; sleep 2; done; }
must() { within 90 "$@" || echo "never: $*"; }

# The restart delay outlasts a trial, so a task that has failed stays down.
create() { must docker service create -d --restart-delay 600s --update-monitor 8s --rollback-monitor 1s --name "$@" app:1; }
update() { must docker service update -d "$@"; }
run() { [ "$(docker service ps $(docker service ls -q) --format '{{.CurrentState}}' | grep -c ^Running)" = "$1" ]; }
state() { docker service inspect "$@" --format '{{if .UpdateStatus}}{{.UpdateStatus.State}}{{else}}none{{end}}'; }
ended() { ! state $(docker service ls -q) | grep -qE 'updating|started'; }
settle() { within 45 ended; sleep 5; }
# report SERVICE DESCRIPTION...
report() {
  local rows=$(docker service ps "$1" --format '{{.Name}} {{.Image}} {{.DesiredState}} {{.CurrentState}}')
  local hit=$(echo "$rows" | grep -v ' app:1 ' | cut -d' ' -f1 | sort -u | wc -l)
  echo "$*: $(state "$1"), slots hit $hit, old running $(echo "$rows" | grep -c 'app:1 Running Running'), running $(echo "$rows" | grep -c 'Running Running')"
}
remove_services() { docker service rm $(docker service ls -q) >/dev/null; }

is() { [ "$(docker node inspect "$1" --format '{{.Status.State}}')" = "$2" ]; }
availability() { must docker node update --availability "$1" worker1; }
manager_that_is() { docker node ls --format '{{.Hostname}} {{.ManagerStatus}}' | grep "$1" | head -n 1 | cut -d' ' -f1; }
lose_leader() {
  leader=$(manager_that_is Leader)
  docker context use "$(manager_that_is Reachable)" >/dev/null 2>&1
  lab crash "$leader" >/dev/null
  sleep 20; must is "$leader" down
}
return_leader() { lab restart "$leader" >/dev/null; must is "$leader" ready; }
# After any election, the agents of managers use their local socket.
earlier_election() { leader=$(manager_that_is Leader); lab pause "$leader" >/dev/null; sleep 26; lab resume "$leader" >/dev/null; sleep 5; must is "$leader" ready; }
