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
    fault)
      if is_too_soon "${args[0]}" "${words[@]}"; then waiters[$1]="$now retry 0s"; return; fi
      lab_fault "${args[0]}" "${words[@]}" ;;
    *)
      problems+=("\`lab ${args[*]}\` did not come up in swarmlab, so the script cannot do it")
      return ;;
  esac
  reply "$1" 0
}

# Whether a command would end a crash of the workload sooner than a machine can boot.
is_too_soon() {
  local host
  case $1 in restart) shift ;; repair) set -- "${hosts[@]}" ;; *) return 1 ;; esac
  for host; do ((now >= ${off_until[$host]-0})) || return 0; done
  return 1
}

lab_fault() {
  local host other one two key
  if [[ $1 == crash ]]; then for host in "${@:2}"; do off_until[$host]=$((now + boot_time)); done; fi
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
      retry) unset "waiters[$id]"; on_lab "$id" ;;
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
          text=$(tr '\n' ' ' <"$dir/call.$id")
          fail_check "${text% }"
        fi ;;
    esac
    if [[ -n $status ]]; then unset "waiters[$id]"; reply "$id" "$status"; fi
  done
}

# fail_check ARGUMENTS: a `lab expect` or `lab wait` has failed. Bash does not show whether the workload handles that.
fail_check() {
  say "\`lab $1\` failed"
  if [[ $1 != 'wait '* || -z $handles_timeouts ]]; then failed_expectation=${failed_expectation:-"\`lab $1\` failed"}; fi
}

end_property() {
  state[$1]=ended
  if [[ -n ${since[$1]-} && ${operator[$1]} != sometimes ]] && ((now > ${since[$1]} + ${longest[$1]})); then
    longest[$1]=$((now - ${since[$1]}))
  fi
}
