# ---- The runner. It is the same in every exported script. ----
#
# One loop owns all state. Probes, faults and the workload are background jobs, which report to it by
# appending lines `TIME WHAT ...` to a log. Times are in milliseconds, by this computer's clock.

if [[ -z ${EPOCHREALTIME-} ]]; then echo "This script needs bash 5 or later." >&2; exit 2; fi

# What a property depends on is probed at the short interval, and everything else at the long one.
readonly short_interval=1100 long_interval=3300
readonly quiet_period=30000 longest_unrest=300000
# A failed probe reports only after its timeout, so an outage is dated back by up to this much.
readonly probe_delay=3000
# A fault waits at most this much longer than in swarmlab for its step of an update, or for a container to kill.
readonly longest_aim=120000

# The test, as the_test declares it. Properties are keyed by their text.
declare -a machines=() faults=() properties=() from_the_start=() needed=() computed_names=()
declare -A shape=() is_named=() traits=() steps=() function_of=() repair_of=() wanted_ports=()
declare -A operator=() within=() condition=() predicted=() why_not=() followed_for=() aim=()
first_leader='' needs_view='' needs_quorum='' repairs=yes horizon=0 workload_limit=0 predicted_workload=held
boot_time=0 predicted_services=0 handles_timeouts=''

# What the workload may use. Only a script has a $workload_name.
declare -a allowed=() copies=() folders=() windows_scripts=() hidden=() unsafe_lines=()
declare -A checksum=()
workload_name=''

# The real swarm, by host name. $real has the host that plays each simulated machine.
declare -a hosts=()
declare -A engine=() node_shape=() node_id=() real=()
swarm_file='' workload_text=''

# What the probes have seen: by host, by service, by service and port, and by probe.
declare -A containers=() containers_at=() stream=() is_off=() sees=() node_state=() is_manager=()
declare -A desired=() tasks=() update=() ports=() update_round=() update_start=() update_step=() update_step_at=() changing=()
declare -A responding=() turns=()
declare -A busy=() asked_at=() seen_at=()
leader='' has_view='' is_dirty='' changed_at=0

# The faults. A fault in force is keyed by its call, such as `crash worker1`.
declare -a due=()
# $missed has the services that a fault hit in swarmlab and not here, and `:all` if it hit no task at all.
declare -A holders=() hold_id=() hold_job=() hit=() missed=() fault_state=() off_until=()
jobs_started=0 has_faults='' began_at='' acted_at=0 repaired_at=0

# The run, and its results.
declare -a differences=() problems=() omitted=() unchecked=()
declare -A state=() since=() last_outage=() longest=() was_met=() waiters=()
dir='' now=0 started_at=0 lines_read=0 is_waiting='' workload_job='' workload_status='' failed_expectation=''

## Declarations

machine() { machines+=("$1"); shape[$1]=${*:2}; }
named() { local name; for name; do is_named[$name]=1; done; }
target() { traits[$1]=$(printf '%s\n' "${@:2}"); }
leads() { first_leader=$1; }
computed() { computed_names+=("$@"); named "$@"; }
allow() { allowed+=("$@"); }
in_scratch_folder() { workload_name=$1; }
copy() { copies+=("$1"); }
folder() { folders+=("$1"); }
checked() { checksum[$1]=$2; }
windows_script() { windows_scripts+=("$1"); }
hide() { hidden+=("$@"); }
unsafe() { unsafe_lines+=("$1"); }
needs() { needed+=("$@"); }
fault() { faults+=("$*"); }
# during_update SERVICE ROUND STEP DELAY: when the next fault comes.
during_update() { aim[${#faults[@]}]="$1 $2 $3 $(milliseconds "$4")"; }
# kind KIND INJECTION REPAIR: the functions of a kind of fault. A repair of `-` means that it is over at once.
kind() { function_of[$1]=$2 repair_of[$2]=$3; }
stated_from_the_start() { from_the_start+=("$@"); }
no_repair() { repairs=''; }
waits_may_fail() { handles_timeouts=yes; }
watch_for() { horizon=$(milliseconds "$1"); }
expect_workload() { predicted_workload=$1 workload_limit=$2; }
expect_services() { predicted_services=$1; }
boots_in() { boot_time=$(milliseconds "$1"); }
step() { steps[$1]=${*:2}; }
# property TEXT PREDICTION OPERATOR WITHIN CONDITION...
property() {
  properties+=("$1")
  predicted[$1]=$2 operator[$1]=$3 within[$1]=$(milliseconds "$4") condition[$1]=${*:5} longest[$1]=0
  case $5 in converged | all-converged | responds | update) needs_view=1 ;; esac
  case $5 in quorum | all-converged | node) needs_quorum=1 ;; esac
  if [[ $5 == responds ]]; then wanted_ports["$6 $7"]=1; fi
}
follow() { followed_for[$1]=$(milliseconds "$2"); }
unmeasured() { properties+=("$1"); predicted[$1]=$2 why_not[$1]=$3; }

## Helpers

# Converts a duration such as 12.5s or 1m30s to milliseconds.
milliseconds() {
  local rest=$1 sum=0 part unit pattern='^([0-9]*)\.?([0-9]*)([^0-9.]+)(.*)'
  while [[ $rest =~ $pattern ]]; do
    part=${BASH_REMATCH[2]}000 rest=${BASH_REMATCH[4]}
    case ${BASH_REMATCH[3]} in d) unit=86400000 ;; h) unit=3600000 ;; m) unit=60000 ;; s) unit=1000 ;; ms) unit=1 ;; *) unit=0 ;; esac
    sum=$((sum + 10#${BASH_REMATCH[1]}${part:0:3} * unit / 1000))
  done
  echo "$sum"
}
seconds() { echo "$(($1 / 1000)).$(($1 % 1000 / 100)) s"; }
clock() { now=${EPOCHREALTIME/[.,]/}; now=$((now / 1000)); }
report() { clock; echo "$now $*" >>"$dir/log"; }
say() { printf '%8s  %s\n' "$(seconds $((now - started_at)))" "$*"; }
refuse() { printf '%s\n' "$*" >&2; exit 2; }
# docker_on HOST SECONDS ARGUMENTS...
docker_on() { timeout "$2" docker -H "${engine[$1]}" "${@:3}" </dev/null; }

# Runs a command in a new shell that has read the user's swarm file, so that its names cannot collide with ours.
with_swarm_file() {
  timeout 600 bash -c 'source "$1" && shift && "$@"' bash "$swarm_file" "$@"
}

# Replaces the names of simulated machines by the host names that play their parts.
with_host_names() {
  local rest=$1 result='' pattern word
  if ((${#is_named[@]} == 0)); then printf '%s\n' "$1"; return; fi
  pattern='^([^[:alnum:]_.-]*)([[:alnum:]_.-]+)'
  while [[ $rest =~ $pattern ]]; do
    word=${BASH_REMATCH[2]} result+=${BASH_REMATCH[1]} rest=${rest:${#BASH_REMATCH[0]}}
    if [[ -n ${is_named[$word]-} ]]; then result+=${real[$word]}; else result+=$word; fi
  done
  printf '%s\n' "$result$rest"
}
