## Conditions and properties

# count_containers SERVICE HOST...: sets $healthy and $total.
count_containers() {
  local host name
  healthy=0 total=0
  for host in "${@:2}"; do
    for name in ${containers[$host]-}; do
      case $name in
        "$1".*) healthy=$((healthy + 1)) total=$((total + 1)) ;;
        "?$1".*) total=$((total + 1)) ;;
      esac
    done
  done
}

has_quorum() {
  local host count=0
  [[ -n $leader && ${sees[$leader]-} == "$leader" ]] || return 1
  for host in "${!is_manager[@]}"; do if [[ ${sees[$host]-} == "$leader" ]]; then count=$((count + 1)); fi; done
  ((count * 2 > ${#is_manager[@]}))
}

has_converged() {
  local task host count=0
  [[ -n ${desired[$1]-} && ${update[$1]-} != updating && ${update[$1]-} != rollback_started ]] || return 1
  for task in ${tasks[$1]-}; do
    host=${task%,*} count=$((count + 1))
    [[ ${node_state[$host]-} == ready && "${containers[$host]-} " == *".${task#*,} "* ]] || return 1
  done
  [[ $count == "${desired[$1]}" ]]
}

# is_true OPERATOR CONDITION... A container that is not healthy counts in whichever way is worse for the property.
is_true() {
  local name healthy total least most
  case $2 in
    running)
      count_containers "$3" "${hosts[@]}"
      if [[ $1 == never ]]; then least=$total most=$healthy; else least=$healthy most=$total; fi
      case $4 in
        '>=') ((least >= $5)) ;;
        '>') ((least > $5)) ;;
        '<=') ((most <= $5)) ;;
        '<') ((most < $5)) ;;
        '=') ((least >= $5 && most <= $5)) ;;
      esac ;;
    responds) [[ ${responding[$3 $4]-} == yes ]] ;;
    quorum) has_quorum ;;
    all-converged) has_quorum && is_true "$1" converged ;;
    converged)
      [[ -n $has_view ]] || return 1
      if (($# > 2)); then has_converged "$3"; return; fi
      for name in "${!desired[@]}"; do has_converged "$name" || return 1; done ;;
    node) [[ ${node_state[${real[$3]}]-} == "$4" ]] ;;
    update) [[ ${update[$3]-} == "$4" || ($4 == ended && ${update[$3]-} =~ (paused|completed)$) ]] ;;
  esac
}

# $state is empty until a property is stated, then `stated` or `watched`, and finally `ended`. While a watched property
# is not met, $since has the start of its outage. A service that is still starting has no outage yet.
evaluate() {
  local text is_met
  local -a words
  [[ -n $is_dirty ]] || return 0
  is_dirty=''
  for text in "${properties[@]}"; do
    [[ ${state[$text]-} == watched ]] || continue
    read -ra words <<<"${condition[$text]}"
    if is_true "${operator[$text]}" "${words[@]}"; then is_met=1; else is_met=0; fi
    case ${operator[$text]} in
      sometimes)
        # Every service starts from zero, which does not count.
        if [[ $is_met == 0 || ${words[0]} != running ]]; then since[$text]=0; fi
        if [[ $is_met == 1 && -n ${since[$text]-} ]]; then was_met[$text]=1; fi ;;
      eventually)
        if [[ $is_met == 0 ]]; then since[$text]=$repaired_at
        elif [[ -n ${since[$text]-} ]]; then longest[$text]=$(($1 > repaired_at ? $1 - repaired_at : 0)) since[$text]='' was_met[$text]=1; fi ;;
      always) follow_outage "$text" "$is_met" "$1" ;;
      never)
        if [[ ${words[0]} != running ]]; then was_met[$text]=1; fi
        follow_outage "$text" $((!is_met)) "$1" ;;
    esac
  done
}

# follow_outage TEXT IS_MET TIME
follow_outage() {
  local length began ended
  if [[ $2 == 1 ]]; then
    was_met[$1]=1
    [[ -n ${since[$1]-} ]] || return 0
    last_outage[$1]="${since[$1]} $3" length=$(($3 - ${since[$1]})) since[$1]=''
    if ((length > ${longest[$1]})); then longest[$1]=$length; fi
    if ((length > 0)); then say "$1: met again after $(seconds "$length")"; fi
  elif [[ -z ${since[$1]-} && -n ${was_met[$1]-} ]]; then
    read -r began ended <<<"${last_outage[$1]-}"
    # Failed requests that are at most 3 s apart belong to one outage. The first success came a second after the last.
    if [[ ${operator[$1]} == always && ${condition[$1]} == responds\ * && -n $ended ]] && (($3 - ended < 2500)); then since[$1]=$began
    else since[$1]=$3; fi
    say "$1: not met"
  fi
}

state_property() {
  if [[ -n ${why_not[$1]-} ]]; then return; fi
  if [[ ${operator[$1]} == eventually ]]; then state[$1]=stated; else state[$1]=watched is_dirty=1; fi
  evaluate "$now"
}

# After the first fault, a property's limit applies even if its service has not started yet.
end_startups() {
  local text
  for text in "${properties[@]}"; do
    if [[ ${state[$text]-} == watched && ${operator[$text]} =~ always|never && -z ${was_met[$text]-}${since[$text]-} ]]; then since[$text]=$now; fi
  done
}

# Whether a property is met, or has been unmet for as long as it is followed, which by default is its limit.
is_decided() {
  [[ ${state[$1]-} == watched && ${operator[$1]} != sometimes ]] || return 0
  if [[ -n ${since[$1]-} ]]; then ((now > ${since[$1]} + ${followed_for[$1]-${within[$1]}} + probe_delay))
  else [[ -n ${was_met[$1]-} ]] || ((now > acted_at + ${within[$1]})); fi
}

# require_services NAMES: a workload may ignore a failed deploy, and a verdict without its services would prove nothing.
require_services() {
  local count
  count=$(grep -c . <<<"$1")
  ((workload_status == 0 && count < predicted_services)) || return 0
  problems+=("the workload has left fewer services than in swarmlab, $count of $predicted_services: see its output above")
  finish
}

# end_torn_down NAMES: removing a service as the last act is a teardown, which ends its properties.
end_torn_down() {
  local text service existing=$1
  for text in "${properties[@]}"; do
    [[ ${state[$text]-} == watched && ${condition[$text]} =~ ^(running|responds|converged)\  && -n ${was_met[$text]-} ]] || continue
    read -r _ service _ <<<"${condition[$text]}"
    if grep -qxF -- "$service" <<<"$existing"; then continue; fi
    if ((now <= ${since[$text]:-$now} + ${within[$text]} + probe_delay)); then state[$text]=ended since[$text]=''; fi
  done
}
