## Faults

availability() {
  local host tries
  for ((tries = 0; tries < 60; tries++)); do
    for host in "${!is_manager[@]}"; do
      if docker_on "$host" 5 node update --availability "$1" "${node_id[$2]}"; then return 0; fi
    done
    sleep 1
  done
  return 1
}

call() {
  case $2 in
    drain) availability drain "$3" ;;
    activate) availability active "$3" ;;
    kill) docker_on "$3" 30 kill "$4" ;;
    *) with_swarm_file "${@:2}" ;;
  esac </dev/null >"$dir/output.$1" 2>&1
  report called "$1" $? "${@:2}"
}

# hold ID INJECTION REPAIR ARGUMENTS...: the job of one fault. It ignores signals, and makes its repair when a file
# says so, of which SIGUSR1 tells it, or when the script is gone, so that no way out leaves a fault behind.
hold() {
  trap '' INT TERM HUP PIPE
  call "$1" "$2" "${@:4}"
  [[ $3 != - ]] || return 0
  trap : USR1
  while [[ ! -e $dir/release.$1 && ! -e $dir/stop ]] && kill -0 $$ 2>/dev/null; do sleep 5 & wait $!; done
  call "$1" "$3" "${@:4}"
}

# inject FUNCTION ARGUMENTS...: faults that overlap share one job, which ends with the last of them.
inject() {
  local key=$*
  if [[ -n ${holders[$key]-} ]]; then holders[$key]=$((${holders[$key]} + 1)); return; fi
  say "fault: $key"
  jobs_started=$((jobs_started + 1)) has_faults=1 acted_at=$now
  hold "$jobs_started" "$1" "${repair_of[$1]}" "${@:2}" >/dev/null 2>&1 &
  hold_job[$jobs_started]=$!
  if [[ ${repair_of[$1]} != - ]]; then holders[$key]=1 hold_id[$key]=$jobs_started; fi
  if [[ $1 == crash || $1 == pause ]]; then
    is_off[$2]=going sees[$2]='' is_dirty=1
    set_containers "$2" ''
  fi
  evaluate "$now"
  end_startups
}

release() {
  local key=$*
  [[ -n ${holders[$key]-} ]] || return 0
  holders[$key]=$((${holders[$key]} - 1))
  ((${holders[$key]} == 0)) || return 0
  say "repair: ${repair_of[$1]}${2:+ ${*:2}}"
  acted_at=$now
  unset "holders[$key]"
  : >"$dir/release.${hold_id[$key]}"
  kill -USR1 "${hold_job[${hold_id[$key]}]}"
  if [[ $1 == crash || $1 == pause ]]; then is_off[$2]=returning containers_at[$2]=$now; fi
}

# release_all PATTERN: of the faults in force, those whose call matches.
release_all() {
  local key
  local -a words
  for key in "${!holders[@]}"; do
    [[ $key =~ $1 ]] || continue
    holders[$key]=1
    read -ra words <<<"$key"
    release "${words[@]}"
  done
}

# apply inject|release KIND HOST...
apply() {
  local host other
  for host in "${@:3}"; do
    case $2 in
      'kill='*)
        if [[ "${containers[$host]-} " =~ [\ ?]("${2#*=}"\.[^ ]*) ]]; then inject kill "$host" "${BASH_REMATCH[1]}"; fi ;;
      registry) "$1" registry_down ;;
      partition | one-way)
        for other in "${hosts[@]}"; do
          [[ " ${*:3} " != *" $other "* ]] || continue
          "$1" block "$host" "$other"
          if [[ $2 == partition ]]; then "$1" block "$other" "$host"; fi
        done ;;
      restart) inject crash "$host"; release crash "$host" ;;
      *) "$1" "${function_of[$2]}" "$host" ;;
    esac
  done
}

# has_trait HOST TRAIT...
has_trait() {
  local healthy total
  case "${*:2}" in
    leads) [[ $1 == "$leader" ]] ;;
    'does not lead') [[ $1 != "$leader" ]] ;;
    'is a manager') [[ -n ${is_manager[$1]-} ]] ;;
    'is a worker') [[ -z ${is_manager[$1]-} ]] ;;
    'is st'*) count_changing "$3" "$6" "$1"; ((total == $4)) ;;
    'has '*) [[ " ${node_shape[$1]} " == *" $3 "* ]] ;;
    'runs '*' of '*) count_containers "$5" "$1"; ((total == $3)) ;;
    'runs '*) count_containers "$3" "$1"; ((total > 0)) ;;
  esac
}

# Adds the machines of a target to $chosen. A machine of the simulation is played by the one that is most like it
# when its first fault comes: each trait in turn narrows the choice, unless it would leave none.
choose() {
  local host name
  local -a candidates=() fitting words
  if [[ -n ${is_named[$1]-} ]]; then hit[$1]=${real[$1]}; fi
  if [[ -z ${hit[$1]-} && -n ${traits[$1]-} ]]; then
    for host in "${hosts[@]}"; do
      for name in "${!is_named[@]}"; do [[ ${real[$name]} != "$host" ]] || continue 2; done
      [[ " ${hit[*]} " == *" $host "* ]] || candidates+=("$host")
    done
    while read -ra words; do
      fitting=()
      for host in "${candidates[@]}"; do if has_trait "$host" "${words[@]}"; then fitting+=("$host"); fi; done
      ((${#fitting[@]} == 0)) || candidates=("${fitting[@]}")
    done <<<"${traits[$1]}"
    if [[ " ${candidates[*]} " == *" ${real[$1]} "* ]]; then hit[$1]=${real[$1]}; else hit[$1]=${candidates[0]}; fi
  fi
  for host in "${hosts[@]}"; do
    [[ " ${chosen[*]} " != *" $host "* ]] || continue
    if [[ -n ${hit[$1]-} ]]; then [[ $host == "${hit[$1]}" ]]
    else case $1 in
      leader) has_trait "$host" leads && [[ -n ${sees[$host]-} ]] ;;
      managers | workers) has_trait "$host" is a "${1%s}" ;;
      *) has_trait "$host" has "$1" ;;
    esac; fi && chosen+=("$host")
  done
}

# Compares the machines in $chosen with those that the fault hit in the simulation: FACT=NUMBER...
compare_targets() {
  local each what count host healthy total found='' expected='' tasks_hit=0 has_missed=''
  for each; do
    what=${each%=*} count=0
    for host in "${chosen[@]}"; do
      case $what in
        :leader) if has_trait "$host" leads; then count=$((count + 1)); fi ;;
        :managers) if has_trait "$host" is a manager; then count=$((count + 1)); fi ;;
        st*ing:*) count_changing "${what%:*}" "${what#*:}" "$host"; count=$((count + total)) ;;
        *) count_containers "$what" "$host"; count=$((count + total)) ;;
      esac
    done
    if [[ $what != *:* ]]; then
      tasks_hit=$((tasks_hit + count))
      if ((count == 0 && ${each#*=} > 0)); then missed[$what]=1 has_missed=1; fi
    fi
    found+=", $(describe_fact "$what" "$count")"
    if [[ $count != "${each#*=}" ]]; then expected+=", $(describe_fact "$what" "${each#*=}")"; fi
  done
  if [[ -n $has_missed && $tasks_hit == 0 ]]; then missed[:all]=1; fi
  say "target: ${chosen[*]} (${found#, })"
  [[ -n $expected ]] || return 0
  differences+=("a fault hit ${chosen[*]} (${found#, }); in swarmlab: ${expected#, }")
  say "that differs from swarmlab: ${expected#, }"
}

describe_fact() {
  case $1=$2 in
    :leader=0) echo 'not the leader' ;;
    :leader=*) echo 'the leader' ;;
    :managers=1) echo '1 manager' ;;
    :managers=*) echo "$2 managers" ;;
    st*ing:*) echo "${1%:*} $2 of ${1#*:}" ;;
    *) echo "$2 of $1" ;;
  esac
}

# lacks_container KIND TARGETS START DURATION FACT...: whether a kill still waits for a container to start on $chosen.
lacks_container() {
  local healthy total
  [[ $1 == kill=* && " ${*:5} " != *" ${1#*=}=0 "* ]] || return 1
  count_containers "${1#*=}" "${chosen[@]}"
  ((total == 0 && now < began_at + $(milliseconds "$3") + longest_aim))
}

# Injects and repairs what is due. $fault_state is empty before a fault, then its machines, and at last `over`.
play_faults() {
  local i name
  local -a words chosen
  for i in "${!faults[@]}"; do
    [[ ${fault_state[$i]-} != over ]] || continue
    if [[ -n ${aim[$i]-} ]]; then has_reached_aim "$i" || break; fi
    ((now >= began_at + due[i])) || continue
    read -ra words <<<"${faults[i]}"
    if [[ -n ${fault_state[$i]-} ]]; then
      read -ra chosen <<<"${fault_state[$i]}"
      apply release "${words[0]}" "${chosen[@]}"
      fault_state[$i]=over
      continue
    fi
    chosen=() fault_state[$i]=over
    if [[ ${words[0]} == registry ]]; then chosen=(registry)
    else
      for name in ${words[1]//,/ }; do choose "$name"; done
      if ((${#chosen[@]} == 0)); then problems+=("no machine was \"${words[1]}\" when its fault was due"); continue; fi
      if lacks_container "${words[@]}"; then
        # The container may start on another machine, so that is chosen again.
        for name in ${words[1]//,/ }; do unset "hit[$name]"; done
        fault_state[$i]='' due[i]=$((now - began_at + short_interval))
        continue
      fi
      compare_targets "${words[@]:4}"
    fi
    apply inject "${words[0]}" "${chosen[@]}"
    if [[ ${words[3]} == *[0-9]s ]]; then fault_state[$i]=${chosen[*]} due[i]=$((now - began_at + $(milliseconds "${words[3]}"))); fi
  done
}

# Whether a fault or a repair is still to come, or a machine is on its way back from a reboot.
is_playing() {
  local i host
  for i in "${!faults[@]}"; do [[ ${fault_state[$i]-} == over ]] || return 0; done
  for host in "${hosts[@]}"; do
    if [[ ${is_off[$host]-} == silent && " ${!holders[*]} " != *" $host "* ]] && ((now < acted_at + longest_unrest)); then return 0; fi
  done
  return 1
}

begin_faults() {
  local each start
  [[ -z $began_at ]] || return 0
  refresh_labels
  clock
  began_at=$now
  for each in "${faults[@]}"; do
    read -r _ _ start _ <<<"$each"
    due+=("$(milliseconds "$start")")
  done
}
