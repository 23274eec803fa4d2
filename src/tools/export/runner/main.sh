## The test from start to end

# Sleeps until the next probe or fault is due, or briefly while the workload may call `lab`.
tick() {
  local i pause=$short_interval
  clock
  if [[ -z $workload_status || ${#aim[@]} != 0 ]]; then pause=220; fi
  for i in "${!due[@]}"; do
    [[ -z ${aim[$i]-} ]] || break
    if [[ ${fault_state[$i]-} != over ]] && ((began_at + due[i] < now + pause)); then pause=$((began_at + due[i] - now)); fi
  done
  if ((pause > 0)); then printf -v pause '%d.%03d' $((pause / 1000)) $((pause % 1000)); sleep "$pause"; fi
  [[ ! -e $dir/interrupted ]] || exit 130
  clock
  read_log
  serve_waiters
  if [[ -n $began_at ]]; then play_faults; probe_updates; fi
  start_probes
  ((${#problems[@]} == 0)) || finish
}

# Watches until nothing has changed for a while, and each property is met or out of time.
settle() {
  local text from=$now
  while :; do
    tick
    ((now >= $1 && now >= acted_at + quiet_period)) || continue
    ((now >= changed_at + quiet_period || now >= from + longest_unrest)) || continue
    for text in "${properties[@]}"; do is_decided "$text" || continue 2; done
    return
  done
}

run_test() {
  local text key existing is_needed=''
  local -a eventually=() words
  for key in "${steps[@]}"; do
    read -ra words <<<"$key"
    if [[ ${words[2]-} == responds ]]; then wanted_ports["${words[3]} ${words[4]}"]=1 needs_view=1; fi
  done
  clock
  started_at=$now acted_at=$now
  until is_fresh 0 running && is_fresh 0 quorum; do tick; done
  for text in "${from_the_start[@]}"; do state_property "${properties[text]}"; done
  run_workload </dev/null &
  workload_job=$!
  while kill -0 "$workload_job" 2>/dev/null; do tick; done
  tick
  wait "$workload_job"
  workload_status=$?
  say "the workload has ended with status $workload_status"
  acted_at=$now
  if ((workload_status != 0)) && [[ -z $has_faults ]]; then
    problems+=('the workload failed before any fault')
    finish
  fi
  if existing=$(docker_on "$leader" 3 service ls --format '{{.Name}}' 2>/dev/null); then
    require_services "$existing"
    end_torn_down "$existing"
  fi
  if ((${#properties[@]} > 0 && ${#condition[@]} == 0)); then say 'no property can be measured, so the test ends here'; return; fi
  begin_faults
  play_faults
  while is_playing; do tick; done
  for text in "${properties[@]}"; do if [[ ${state[$text]-} == stated ]]; then eventually+=("$text"); fi; done
  for key in "${!holders[@]}"; do if [[ $key != drain* ]]; then is_needed=$repairs; fi; done
  if [[ ${#eventually[@]} == 0 || -n $is_needed ]]; then settle $((began_at + horizon))
  else while ((now < began_at + horizon)); do tick; done; fi
  ((${#eventually[@]} > 0)) || return 0
  if [[ -n $repairs ]]; then
    for text in "${properties[@]}"; do
      if [[ -n $is_needed && ${state[$text]-} == watched && ${operator[$text]} == always && -z ${was_met[$text]-} ]]; then end_property "$text"; fi
    done
    for key in "${!holders[@]}"; do if [[ $key != drain* ]]; then release_all "^$key$"; fi; done
  fi
  repaired_at=$now is_dirty=1
  for text in "${eventually[@]}"; do state[$text]=watched since[$text]=$now; say "$text: its limit starts"; done
  evaluate "$now"
  settle 0
}

# bash loses a SIGINT that arrives just as a command substitution ends. This job runs none, and notes it for `tick`.
note_interrupt() {
  trap ': >"$dir/interrupted"; exit' INT
  while [[ ! -e $dir/stop ]] && kill -0 $$; do sleep 5 & wait $!; done
}

# Ends all jobs and waits for the repairs. It runs on every way out.
clean_up() {
  local id status=$1 what code call
  # A job that is killed as it starts still has the traps.
  ((BASHPID == $$)) || return 0
  trap '' INT TERM HUP PIPE
  trap - EXIT
  : >"$dir/stop"
  if [[ -n $workload_job ]]; then kill -- "$workload_job" "-$workload_job" 2>/dev/null; fi
  for id in "$interrupt_job" "${stream[@]}"; do if [[ -n $id ]]; then kill "$id" 2>/dev/null; fi; done
  for id in "${!holders[@]}"; do kill -USR1 "${hold_job[${hold_id[$id]}]}"; echo "Repairing: $id"; done
  for id in "${hold_job[@]}"; do wait "$id" 2>/dev/null; done
  while read -r _ what id code call; do
    if [[ $what == called && $code != 0 && " ${repair_of[*]} " == *" ${call%% *} "* ]]; then
      echo "NOT REPAIRED: \`$call\` failed with status $code. Repair it by hand. $(tail -n 1 "$dir/output.$id")" >&2
      status=$((status ? status : 1))
    fi
  done <"$dir/log"
  if [[ -n $workload_job ]]; then wait "$workload_job"; kill -KILL -- "-$workload_job"; fi 2>/dev/null
  remove_scratch_folder
  exit "$status"
}

# Sets $verdict, and $detail to what was measured.
judge() {
  local outage kind service
  verdict='not tested' detail=${why_not[$1]-}
  if [[ -n $detail ]]; then return; fi
  if [[ ${state[$1]-stated} == stated ]]; then detail='the run did not get to it'; return; fi
  end_property "$1"
  outage=$(seconds "${longest[$1]}")
  if [[ -n ${since[$1]-} ]]; then outage="over $outage"; fi
  if [[ -z ${was_met[$1]-} ]]; then verdict=violated detail='it was never met'
  elif [[ ${operator[$1]} == sometimes ]]; then verdict=held
  elif ((${longest[$1]} > ${within[$1]})); then verdict=violated detail="outage $outage"
  else verdict=held detail="outage $outage"; fi
  read -r kind service _ <<<"${condition[$1]}"
  if ((${#problems[@]} > 0)); then verdict='not tested' detail="the test did not run as planned${detail:+; $detail}"
  elif [[ $verdict == held && ${#omitted[@]} != 0 ]]; then
    verdict='not tested' detail="it held, but without \`${omitted[0]}\`${detail:+; $detail}"
  elif [[ $verdict == held && $kind != quorum && $kind != node && -n ${missed[:all]-}${missed[${service:-:all}]-} ]]; then
    verdict='not tested' detail="it held, but a fault missed the tasks that it hit in swarmlab${detail:+; $detail}"
  elif [[ $verdict == held && ${predicted[$1]} == violated* && ${#differences[@]} != 0 ]]; then
    verdict='not tested' detail="it held, but the faults did not hit what they hit in swarmlab${detail:+; $detail}"
  fi
}

judge_workload() {
  verdict=violated detail=$failed_expectation
  if [[ -z $workload_status ]]; then verdict='not tested' detail='it was stopped'
  elif [[ $workload_status != 0 ]]; then detail="exit status $workload_status"
  elif [[ -z $detail && ${#unchecked[@]} != 0 ]]; then verdict='not tested' detail="\`${unchecked[0]}\` was not checked"
  elif [[ -z $detail && ${#properties[@]} == 0 && -n ${missed[:all]-} ]]; then
    verdict='not tested' detail='a fault missed the tasks that it hit in swarmlab'
  elif [[ -z $detail ]]; then verdict=held; fi
}

# print_verdict WHAT PREDICTION
print_verdict() {
  printf '%s\n  swarmlab:    %s\n  this swarm:  %s\n' "$1" "$2" "$verdict${detail:+, $detail}"
  if [[ $verdict != held ]]; then exit_code=1; fi
  [[ $verdict != 'not tested' ]] || return 0
  if [[ $2 == "$verdict"* ]]; then agreed=$((agreed + 1)); else is_refuted=1; fi
}

finish() {
  local text verdict detail agreed=0 is_refuted='' exit_code=0 count=$((${#properties[@]} + 1))
  echo
  for text in "${properties[@]}"; do judge "$text"; print_verdict "$text" "${predicted[$text]}"; done
  judge_workload
  print_verdict 'the workload succeeds' "$predicted_workload"
  echo
  for text in "${differences[@]}"; do echo "Difference: $text."; done
  for text in "${problems[@]}"; do echo "Problem: $text."; exit_code=1; done
  if ((agreed == count && ${#problems[@]} == 0)); then echo "Confirmed: $agreed of $count verdicts are as predicted."
  else echo "Not confirmed: $agreed of $count verdicts are as predicted."; fi
  if [[ -n $is_refuted ]] && ((${#differences[@]} + ${#problems[@]} == 0)); then
    echo "No fault hit anything else than in swarmlab. Compare the times above, and see what is not carried over at the top of $0."
  fi
  echo "The workload's services and changes stay. To see them: docker -H ${engine[$leader]} service ls"
  if [[ ${workload_status:-0} != 0 ]]; then exit_code=$workload_status; fi
  exit "$exit_code"
}

main() {
  local is_confirmed='' allows_services='' usage="Usage: $0 SWARM_FILE [--yes] [--allow-other-services]" services program
  set -fu
  if [[ ${1-} == --as ]]; then stand_in "${@:2}"; fi
  while (($# > 0)); do
    case $1 in
      --yes) is_confirmed=1 ;;
      --allow-other-services) allows_services=1 ;;
      -h | --help) echo "$usage"; exit 0 ;;
      -*) refuse "There is no option $1. $usage" ;;
      *) [[ -z $swarm_file ]] || refuse "$usage"; swarm_file=$1 ;;
    esac
    shift
  done
  [[ -n $swarm_file ]] || refuse "$usage"
  for program in docker timeout realpath; do
    command -v "$program" >/dev/null || refuse "$program is not installed: the script needs the docker client and GNU coreutils."
  done
  unset DOCKER_HOST DOCKER_CONTEXT
  the_test
  check_files
  read_swarm_file
  read_nodes
  check_shape
  workload_text=$(with_host_names "$(the_workload)")
  print_plan
  services=$(docker_on "$leader" 30 service ls --format '{{.Name}}') || refuse "The services of the swarm could not be listed."
  [[ -z $services || -n $allows_services ]] ||
    refuse "The swarm already has services, which the faults would hit too: ${services//$'\n'/, }. Remove them, or pass --allow-other-services."
  [[ -n $is_confirmed ]] || refuse "Nothing was changed, and nothing was tested. To run the test on these machines, pass --yes."
  dir=$(mktemp -d) && dir=$(realpath "$dir") || exit 2
  : >"$dir/log"
  note_interrupt >/dev/null 2>&1 &
  interrupt_job=$!
  trap 'clean_up $?' EXIT
  trap 'exit 130' INT
  trap 'exit 143' TERM
  trap 'exit 129' HUP
  trap 'exit 141' PIPE
  trap '' USR1
  prepare_workload
  echo
  run_test
  finish
}
