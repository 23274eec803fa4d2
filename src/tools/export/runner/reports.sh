## Reports: handlers for the lines that the background jobs append to the log. $at is the time of the line.

# $is_off is `going` while a crash or pause is injected, then `gone`, and `returning` from its repair to the first
# answer. A machine that stops answering for another reason is `silent`.
set_containers() {
  if [[ ${containers[$1]-} != "$2" ]]; then containers[$1]=$2 changed_at=$now is_dirty=1; fi
}

on_changed() {
  if (($2 < ${containers_at[$1]-0})) || [[ ${is_off[$1]-} == going ]]; then return; fi
  if [[ ${is_off[$1]-} == gone ]]; then
    problems+=("$1 still answers after its fault: check the functions in $swarm_file")
  fi
  is_off[$1]='' containers_at[$1]=$2
  set_containers "$1" "${3:+ ${*:3}}"
}

on_containers() {
  busy[containers $1]='' seen_at[containers $1]=$2
  on_changed "$@"
  if [[ -z ${stream[$1]-} ]]; then
    docker -H "${engine[$1]}" events --filter type=container --format '{{index .Actor.Attributes "name"}} {{.Action}}' \
      </dev/null 2>/dev/null > >(follow_events "$1" >/dev/null 2>&1) &
    stream[$1]=$! asked_at[containers $1]=0
  fi
}

# A machine that does not answer counts as running nothing, so that doubt cannot make a property hold.
on_silent() {
  busy[containers $1]='' seen_at[containers $1]=$2
  if (($2 < ${containers_at[$1]-0})); then return; fi
  if [[ -z ${is_off[$1]-} ]]; then say "$1 does not answer"; is_off[$1]=silent; fi
  set_containers "$1" ''
  if [[ -n ${stream[$1]-} ]]; then kill "${stream[$1]}" 2>/dev/null; fi
}

on_died() {
  local rest="${containers[$1]-} "
  rest=${rest/" $2 "/ } rest=${rest/" ?$2 "/ } containers_at[$1]=$at
  set_containers "$1" "${rest% }"
}

on_nodes() {
  local each name status role seen='' host
  busy[nodes $1]='' seen_at[nodes $1]=$2
  for each in "${@:3}"; do if [[ $each == *,Leader ]]; then seen=${each%%,*}; fi; done
  if [[ ${is_off[$1]-} == go* ]]; then seen=''; fi
  if [[ ${sees[$1]-} != "$seen" ]]; then sees[$1]=$seen is_dirty=1; fi
  if [[ $seen != "$1" ]]; then return; fi
  if [[ $leader != "$1" ]]; then leader=$1 changed_at=$now; say "$1 is the leader"; fi
  is_manager=()
  for each in "${@:3}"; do
    IFS=, read -r name status role <<<"$each"
    if [[ -n $role ]]; then is_manager[$name]=1; fi
    if [[ ${node_state[$name]-ready} != "${status,,}" ]]; then
      changed_at=$now is_dirty=1
      if [[ $status == Down || ${node_state[$name]-} == down ]]; then say "$name is ${status,,}"; fi
    fi
    node_state[$name]=${status,,}
  done
}

on_services() {
  local counts specs running each name count rest id host status
  local -a rows
  busy[services]='' seen_at[services]=$1 has_view=1 is_dirty=1 desired=() tasks=() update=() ports=()
  IFS='|' read -r counts specs running <<<"${*:2}"
  IFS=';' read -ra rows <<<"$counts"
  for each in "${rows[@]}"; do
    read -r name count rest <<<"$each"
    desired[$name]=${count#*/}
    if [[ $rest =~ ([0-9]+)/([0-9]+)\ completed ]]; then
      if ((BASH_REMATCH[1] >= BASH_REMATCH[2] && BASH_REMATCH[1] > 0)); then desired[$name]=0; else desired[$name]=unfinished; fi
    fi
  done
  IFS=';' read -ra rows <<<"$specs"
  for each in "${rows[@]}"; do
    read -r name status rest <<<"$each"
    update[$name]=$status ports[$name]=$rest
  done
  IFS=';' read -ra rows <<<"$running"
  for each in "${rows[@]}"; do
    read -r name id host status _ <<<"$each"
    if [[ $status != Running ]]; then host=-; fi
    tasks[${name%%.*}]+=" $host,$id"
  done
}

on_response() {
  local key="$1 $2"
  busy[response $key]='' seen_at[response $key]=$3 is_dirty=1
  if [[ -n ${4-} ]]; then responding[$key]=yes
  elif [[ -n ${responding[$key]-} ]]; then responding[$key]=no; fi
}

# Handles the end of an injection or a repair. The arguments are its ID, its exit status, and the call.
on_called() {
  acted_at=$now
  if (($2 != 0)); then problems+=("\`${*:3}\` failed with status $2: $(tail -n 1 "$dir/output.$1")"); fi
  if [[ ($3 == crash || $3 == pause) && ${is_off[$4]-} == going ]]; then is_off[$4]=gone containers_at[$4]=$at; fi
}

read_log() {
  local line at
  local -a lines words
  mapfile -t -s "$lines_read" lines <"$dir/log"
  lines_read=$((lines_read + ${#lines[@]}))
  for line in "${lines[@]}"; do
    read -ra words <<<"$line"
    at=${words[0]}
    case ${words[1]} in
      containers) on_containers "${words[@]:2}" ;;
      changed) on_changed "${words[@]:2}" ;;
      silent) on_silent "${words[@]:2}" ;;
      died) on_died "${words[@]:2}" ;;
      stream-ended) stream[${words[2]}]='' ;;
      nodes) on_nodes "${words[@]:2}" ;;
      services) on_services "${words[@]:2}" ;;
      no-services) busy[services]='' ;;
      response) on_response "${words[@]:2}" ;;
      called) on_called "${words[@]:2}" ;;
      update) on_update "${words[@]:2}" ;;
      blocked) problems+=("the workload was stopped: ${words[*]:2}") ;;
      lab) on_lab "${words[2]}" ;;
      timeout) fail_check "${words[*]:2}" ;;
    esac
    evaluate "$at"
  done
}
