## The workload

reply() { echo "$2" >"$dir/draft.$1"; mv "$dir/draft.$1" "$dir/reply.$1"; }

# A `lab` command of the workload, whose arguments are in a file.
on_lab() {
  local name text verb other
  local -a args words=() groups=()
  mapfile -t args <"$dir/call.$1"
  text=${args[*]}
  for name in "${!steps[@]}"; do
    if [[ $(with_host_names "$name") == "$text" ]]; then read -ra words <<<"${steps[$name]}"; break; fi
  done
  verb=${words[0]-${args[0]-}}
  if ((${#words[@]} == 0)); then
    for text in "${args[@]:1}"; do
      other=''
      for name in ${text//,/ }; do
        if [[ -z ${engine[$name]-} ]]; then name=${real[$name]-}; fi
        if [[ -z $name ]]; then verb=unknown; fi
        other+=" $name"
      done
      groups+=("${other# }")
    done
    read -ra words <<<"${groups[*]}"
    case $verb in crash | restart | reboot | daemon-restart | pause | resume | isolate | partition | heal | repair) verb=fault ;; *) verb=unknown ;; esac
  fi
  case $verb in
    skip) ;;
    omit) omitted+=("lab ${args[*]}") ;;
    leave-unchecked) unchecked+=("lab ${args[*]}") ;;
    begin) begin_faults ;;
    state) state_property "${properties[words[1]]}" ;;
    sleep | sleep-to | await | assert | refute | end) waiters[$1]="$now ${words[*]}"; return ;;
    inject) inject "${words[@]:1}" ;;
    release) release "${words[@]:1}" ;;
    fault) lab_fault "${args[0]}" "${words[@]}" ;;
    *)
      problems+=("\`lab ${args[*]}\` did not come up in swarmlab, so the script cannot do it")
      return ;;
  esac
  reply "$1" 0
}

lab_fault() {
  local host other one two key
  case $1 in
    crash | pause | isolate) for host in "${@:2}"; do [[ -n ${holders[$1 $host]-} ]] || inject "$1" "$host"; done ;;
    restart) for host in "${@:2}"; do release crash "$host"; done ;;
    reboot | daemon-restart) apply inject "$@" ;;
    resume) for host in "${@:2}"; do release pause "$host"; done ;;
    repair) release_all '^(crash|pause|isolate|block|registry_down)' ;;
    partition)
      for one in "${groups[@]}"; do for two in "${groups[@]}"; do
        [[ $one != "$two" ]] || continue
        for host in $one; do for other in $two; do inject block "$host" "$other"; done; done
      done; done ;;
    heal)
      one=${groups[0]:-.*} two=${groups[1]:-.*}
      key="^block ((${one// /|}) (${two// /|})|(${two// /|}) (${one// /|}))$"
      if ((${#groups[@]} < 2)); then key+="|^isolate (${one// /|})$"; fi
      release_all "$key" ;;
  esac
}

# Whether the probes that a condition reads have been sent since a time.
is_fresh() {
  local host
  case $2 in
    responds) ((${seen_at[response $3 $4]-0} > $1)) ;;
    converged | all-converged | update) ((${seen_at[services]-0} > $1)) ;;
    running) for host in "${hosts[@]}"; do ((${seen_at[containers $host]-0} > $1)) || return 1; done ;;
    *) for host in "${!is_manager[@]}"; do ((${seen_at[nodes $host]-0} > $1)) || return 1; done ;;
  esac
}

# Replies to the `lab` commands that have waited long enough: ASKED VERB LIMIT CONDITION...
serve_waiters() {
  local id asked limit status i text
  local -a words
  is_waiting=''
  for id in "${!waiters[@]}"; do
    read -ra words <<<"${waiters[$id]}"
    asked=${words[0]} limit=$(milliseconds "${words[2]}") status=''
    case ${words[1]} in
      sleep) if ((now >= asked + limit)); then status=0; fi ;;
      sleep-to) if ((now >= started_at + limit)); then status=0; fi ;;
      end)
        status=0
        for i in "${words[@]:3}"; do
          text=${properties[i]}
          if [[ ${state[$text]-} != watched ]]; then continue; fi
          if is_decided "$text"; then end_property "$text"; else status=''; fi
        done ;;
      *)
        is_waiting=1
        if is_fresh "$asked" "${words[@]:3}"; then
          if is_true always "${words[@]:3}"; then status=0; else status=1; fi
          if [[ ${words[1]} == refute ]]; then status=$((!status)); fi
          if [[ ${words[1]} == await && $status == 1 ]] && ((now < asked + limit)); then status=''; fi
        elif ((now >= asked + limit)); then status=1; fi
        if [[ $status == 1 ]]; then
          text="\`lab $(tr '\n' ' ' <"$dir/call.$id")" text="${text% }\` failed"
          say "$text"
          if [[ ${words[1]} != await ]]; then failed_expectation=${failed_expectation:-$text}; fi
        fi ;;
    esac
    if [[ -n $status ]]; then unset "waiters[$id]"; reply "$id" "$status"; fi
  done
}

end_property() {
  state[$1]=ended
  if [[ -n ${since[$1]-} && ${operator[$1]} != sometimes ]] && ((now > ${since[$1]} + ${longest[$1]})); then
    longest[$1]=$((now - ${since[$1]}))
  fi
}

start_workload() {
  local name
  mkdir "$dir/bin"
  for name in lab docker ssh "${forbidden[@]}"; do
    printf '#!/usr/bin/env bash\nexport PATH=%q\nexec bash %q --as %q %q %q "$@"\n' \
      "$PATH" "$(realpath "$0")" "$name" "$dir" "$swarm_file" >"$dir/bin/$name"
    chmod +x "$dir/bin/$name"
  done
  for name in "${hosts[@]}"; do echo "$name $name ${engine[$name]}"; done >"$dir/engines"
  for name in "${machines[@]}"; do echo "$name ${real[$name]} ${engine[${real[$name]}]}"; done >>"$dir/engines"
  echo "default ${real[${machines[0]}]} ${engine[${real[${machines[0]}]}]}" >>"$dir/engines"
  printf '%s\n' "$workload_text" >"$dir/workload.sh"
  # With DOCKER_HOST, a docker client that is called by its path does not reach the user's default engine either.
  name=${engine[${real[${machines[0]}]}]}
  timeout "$workload_limit" env "PATH=$dir/bin:$PATH" "DOCKER_HOST=$name" "SWARMLAB_ENGINE=$name" bash "$dir/workload.sh" </dev/null &
  workload_job=$!
}

# The workload's `lab`, `docker` and `ssh`. They reach only the machines of the user's file.
stand_in() {
  local program=$1 name=${DOCKER_CONTEXT-} each host endpoint
  if [[ -n ${DOCKER_HOST-} && $DOCKER_HOST != "$SWARMLAB_ENGINE" ]]; then name=$DOCKER_HOST; fi
  dir=$2 swarm_file=$3
  shift 3
  [[ -d $dir && ! -e $dir/stop ]] || exit 1
  case $program in
    lab)
      if [[ ${1-} == wait && ${2-} == until ]]; then wait_until "${@:3}"; exit; fi
      printf '%s\n' "$@" >"$dir/call.$$"
      report lab $$
      until [[ -e $dir/reply.$$ ]]; do [[ -d $dir ]] || exit 1; sleep 0.1; done
      read -r each <"$dir/reply.$$"
      rm "$dir/reply.$$"
      exit "$each" ;;
    docker)
      if [[ -z $name && -e $dir/context ]]; then read -r name <"$dir/context"; fi
      while [[ ${1-} == -* && $# -gt 1 ]]; do
        case $1 in
          -c | --context | -H | --host) name=$2; shift 2 ;;
          --context=* | --host=*) name=${1#*=}; shift ;;
          *) refuse "docker $1 is not carried over to a real swarm." ;;
        esac
      done
      if [[ ${1-} == context ]]; then
        [[ ${2-} == use ]] || refuse "docker context ${2-} is not carried over to a real swarm."
        echo "${3-}" >"$dir/context"
        exit
      fi ;;
    ssh)
      while [[ ${1-} == -* ]]; do if [[ $1 == -[oilpF] ]]; then shift; fi; shift; done
      name=${1-}
      shift ;;
    *) refuse "$program would act on this computer: name the machine, as in \`ssh MACHINE $program ...\`." ;;
  esac
  name=${name#*://} name=${name#*@} name=${name%%:*}
  while read -r each host endpoint; do
    [[ $each == "${name:-default}" ]] || continue
    unset DOCKER_HOST DOCKER_CONTEXT
    if [[ $program == docker ]]; then exec docker -H "$endpoint" "$@" <&4; fi
    with_swarm_file run_on "$host" "$*" <&4
    exit
  done 4<&0 <"$dir/engines"
  refuse "$program: $name is not a machine of $swarm_file."
}

# lab wait until COMMAND [--timeout DURATION]
wait_until() {
  local line='' limit=5m
  while (($# > 0)); do
    case $1 in --timeout) limit=$2; shift ;; --timeout=*) limit=${1#*=} ;; *) line=$1 ;; esac
    shift
  done
  timeout "$limit" env "PATH=$dir/bin:$PATH" bash -c 'until bash -c "$1" >/dev/null 2>&1; do sleep 1; done' bash "$line" || return 1
}
