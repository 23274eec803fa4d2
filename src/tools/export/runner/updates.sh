## Faults during an update. A real update has its own pace, so such a fault waits for the step at which it came in swarmlab.

# Reports how many steps an update has made, and the tasks that it is starting and stopping. To create a task is one step, and to start it another.
probe_update() {
  local began=$now started listing created wanted status node count=0 found=''
  local -a ids
  if started=$(docker_on "$1" 3 service inspect "$2" --format '{{if .UpdateStatus}}{{.UpdateStatus.State}} {{json .UpdateStatus.StartedAt}}{{end}}') &&
    [[ $started == updating* || $started == rollback_started* ]] && listing=$(docker_on "$1" 3 service ps -q --no-trunc "$2"); then
    mapfile -t ids <<<"$listing"
    listing=$(docker_on "$1" 3 inspect --type task "${ids[@]}" --format '{{json .CreatedAt}} {{.DesiredState}} {{.Status.State}} {{.NodeID}}')
    while read -r created wanted status node; do
      if [[ $wanted == shutdown && $status == running ]]; then found+=" stopping,$node"; fi
      [[ ! ${created//[^0-9]/} < ${started//[^0-9]/} ]] || continue
      case $status in
        new | pending | assigned | accepted | preparing | ready | starting) count=$((count + 1)) found+=" starting,$node" ;;
        *) count=$((count + 2)) ;;
      esac
    done <<<"$listing"
  fi
  report update "$2" "$began" "$count" "0${started//[^0-9]/}" "$found"
}

probe_updates() {
  local each service
  for each in "${aim[@]}"; do
    service=${each%% *}
    [[ -z ${busy[update $service]-} ]] || continue
    busy[update $service]=1
    probe_update "$leader" "$service" >/dev/null 2>&1 &
  done
}

# on_update SERVICE TIME STEP START_OF_THE_UPDATE TASK...
on_update() {
  busy[update $1]='' changing[$1]=${*:5}
  if [[ $3 != 0 && ${update_start[$1]-} != "$4" ]]; then
    update_start[$1]=$4 update_round[$1]=$((${update_round[$1]-0} + 1)) update_step[$1]=0
  fi
  if [[ ${update_step[$1]-} != "$3" ]]; then update_step[$1]=$3 update_step_at[$1]=$2; fi
}

# count_changing starting|stopping SERVICE HOST: sets $total.
count_changing() {
  local each
  total=0
  for each in ${changing[$2]-}; do if [[ $each == "$1,${node_id[$3]}" ]]; then total=$((total + 1)); fi; done
}

# Whether the update has come to the moment of a fault. If so, that fault is due, and the later ones keep their distance to it.
has_reached_aim() {
  local service round wanted delay step i late=$((now - began_at - due[$1]))
  read -r service round wanted delay <<<"${aim[$1]}"
  # A repair that came before it in swarmlab does so here, or more machines would be down at once.
  for ((i = 0; i < $1; i++)); do
    if [[ -z ${fault_state[$i]-} ]] || { [[ ${fault_state[$i]} != over ]] && ((due[i] <= due[$1] + short_interval)); }; then return 1; fi
  done
  step=${update_step[$service]-0} round=$((${update_round[$service]-0} - round))
  if ((round == 0 && step == wanted)); then ((now >= ${update_step_at[$service]} + delay)) || return 1
  elif ((late < longest_aim && (round < 0 || round == 0 && step < wanted))); then return 1
  else differences+=("a fault came at step $step of update ${update_round[$service]-0} of $service; in swarmlab: step $wanted of update $((${update_round[$service]-0} - round))"); fi
  say "the update of $service is at step $step"
  for ((i = $1; i < ${#faults[@]}; i++)); do due[i]=$((due[i] + late)); done
  horizon=$((horizon + late))
  unset "aim[$1]"
}
