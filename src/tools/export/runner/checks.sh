## The swarm before the test

read_swarm_file() {
  local host endpoint name listing
  [[ -f $swarm_file ]] || refuse "There is no file $swarm_file. It describes your swarm: see the top of $0."
  swarm_file=$(realpath "$swarm_file")
  listing=$(with_swarm_file eval 'for name in "${!engines[@]}"; do echo "$name ${engines[$name]}"; done') ||
    refuse "$swarm_file could not be read: check it with bash -n."
  [[ -n $listing ]] || refuse "$swarm_file names no machine: add declare -A engines=([HOSTNAME]=ssh://USER@ADDRESS ...)."
  while read -r host endpoint; do
    [[ $host =~ ^[[:alnum:]][[:alnum:]_.-]*$ && $endpoint == *://* ]] ||
      refuse "$swarm_file: \"$host $endpoint\" is not a host name and an address for docker -H."
    hosts+=("$host")
    engine[$host]=$endpoint
  done <<<"$(sort <<<"$listing")"
  for name in "${needed[@]}"; do
    with_swarm_file declare -F "$name" >/dev/null || refuse "$swarm_file has no function $name, which this test needs: add it."
  done
}

# inspect_nodes MANAGER SECONDS: prints ID HOST ROLE AVAILABILITY STATUS IS_LEADER LABEL... of each node.
inspect_nodes() {
  local listing
  local -a ids
  listing=$(docker_on "$1" "$2" node ls -q) || return 1
  mapfile -t ids <<<"$listing"
  docker_on "$1" "$2" node inspect "${ids[@]}" --format '{{.ID}} {{.Description.Hostname}} {{.Spec.Role}} {{.Spec.Availability}} {{.Status.State}} {{if .ManagerStatus}}{{.ManagerStatus.Leader}}{{else}}false{{end}}{{range $k, $v := .Spec.Labels}} {{$k}}={{$v}}{{end}}{{range $k, $v := .Description.Engine.Labels}} {{$k}}={{$v}}{{end}}'
}

# The workload may have added labels.
refresh_labels() {
  local listing name role availability labels
  listing=$(inspect_nodes "$leader" 2 2>/dev/null) || return 0
  while read -r _ name role availability _ _ labels; do node_shape[$name]="$role $availability $labels"; done <<<"$listing"
}

# The engines of the file must be exactly the nodes of one swarm, so that no fault can hit another machine.
read_nodes() {
  local host name id is_control manager='' listing role availability status leads labels
  for host in "${hosts[@]}"; do
    listing=$(docker_on "$host" 30 info --format '{{.Name}} {{.Swarm.ControlAvailable}} {{.Swarm.NodeID}}') ||
      refuse "$host does not answer at ${engine[$host]}: correct $swarm_file."
    read -r name is_control id <<<"$listing"
    [[ $name == "$host" ]] || refuse "${engine[$host]} is the machine $name, not $host: correct $swarm_file."
    node_id[$host]=$id
    if [[ $is_control == true ]]; then manager=$host is_manager[$host]=1; fi
  done
  [[ -n $manager ]] || refuse "No machine of $swarm_file is a manager of a swarm."
  listing=$(inspect_nodes "$manager" 30) || refuse "The swarm of $manager does not answer: it needs a leader."
  while read -r id name role availability status leads labels; do
    [[ ${node_id[$name]-} == "$id" ]] || refuse "The swarm has a node $name that is not in $swarm_file: add it, or remove the node."
    [[ $status == ready ]] || refuse "The node $name is $status: the test starts with all nodes ready."
    node_shape[$name]="$role $availability $labels hostname=$name"
    if [[ $leads == true ]]; then leader=$name; fi
  done <<<"$listing"
  for host in "${hosts[@]}"; do
    [[ -n ${node_shape[$host]-} ]] || refuse "$host is not in the swarm of $manager: join it, or remove it from $swarm_file."
  done
}

has_shape() {
  local word
  local -a words
  read -ra words <<<"${shape[$1]}"
  for word in "${words[@]}"; do [[ " ${node_shape[$2]} " == *" $word "* ]] || return 1; done
}

# Gives a simulated machine a real one of its shape, and moves earlier choices out of the way if it has to.
assign() {
  local name=$1 host pass
  local -a choices=("$name")
  if [[ $name == "$first_leader" ]]; then choices=("${is_named[$name]:+$name}" "$leader" "$name"); fi
  for pass in free taken; do
    for host in "${choices[@]}" "${hosts[@]}"; do
      if [[ -z $host || -z ${engine[$host]-} || -n ${tried[$host]-} ]] || ! has_shape "$name" "$host"; then continue; fi
      if [[ -n ${plays[$host]-} ]]; then
        [[ $pass == taken ]] || continue
        tried[$host]=1
        assign "${plays[$host]}" || continue
      fi
      plays[$host]=$name real[$name]=$host
      return 0
    done
  done
  return 1
}

check_shape() {
  local name
  local -a order=()
  local -A plays=() tried=()
  ((${#hosts[@]} == ${#machines[@]})) ||
    refuse "The test is for a swarm of ${#machines[@]} machines, and this one has ${#hosts[@]}: export it again for a swarm like yours."
  # The machines that keep their names choose first, then the leader.
  for name in "${machines[@]}"; do if [[ -n ${is_named[$name]-} && -n ${engine[$name]-} ]]; then order+=("$name"); fi; done
  for name in "${order[@]}" "$first_leader" "${machines[@]}"; do
    [[ -z ${real[$name]-} ]] || continue
    tried=()
    assign "$name" ||
      refuse "No node is left that is like $name (${shape[$name]}): give one that role, availability and labels."
  done
  for name in "${computed_names[@]}"; do
    [[ -z ${engine[$name]-} || ${real[$name]} == "$name" ]] ||
      refuse "The workload computes the name $name, which here is another kind of machine: give it the role, availability and labels ${shape[$name]}."
  done
}

print_plan() {
  local name host i kind targets start duration text place=$PWD step
  echo "Machines:"
  for name in "${machines[@]}"; do
    host=${real[$name]} text=''
    if [[ $host == "$leader" ]]; then text+=', the leader'; fi
    if [[ -n ${is_named[$name]-} && $name != "$host" ]]; then text+=", $name in the workload"; fi
    echo "  $host at ${engine[$host]}: ${shape[$name]}$text"
  done
  if [[ ${real[$first_leader]} != "$leader" ]]; then
    echo "In swarmlab the leader is like ${real[$first_leader]} (${shape[$first_leader]}), but here $leader leads."
    echo "If the finding depends on that, restart Docker on the leader until ${real[$first_leader]} leads."
  fi
  if [[ -n $workload_name ]]; then place="a scratch folder${copies[0]:+ that has copies of ${copies[*]}}"; fi
  echo "Workload, which runs on this computer, in $place, with docker connected to ${real[${machines[0]}]}:"
  while IFS= read -r text; do echo "  | $text"; done <<<"$workload_text"
  echo "Faults:"
  for i in "${!faults[@]}"; do
    read -r kind targets start duration _ <<<"${faults[i]}"
    if [[ -n ${aim[$i]-} ]]; then read -r name _ step _ <<<"${aim[$i]}"; start="step $step of the update of $name (about $start)"; fi
    text=''
    for name in ${targets//,/ }; do
      if [[ -n ${is_named[$name]-} ]]; then text+=" and ${real[$name]}"
      elif [[ -n ${traits[$name]-} ]]; then text+=" and the machine that best fits (${traits[$name]//$'\n'/, })"
      else text+=" and $name"; fi
    done
    case $duration in once) duration='' ;; lasting) duration=' until the end' ;; *) duration=" for $duration" ;; esac
    case $kind in
      registry) text='outage of the registry' ;;
      'kill='*) text="kill of a container of ${kind#*=} on${text# and}" ;;
      *) text="$kind of${text# and}" ;;
    esac
    echo "  at $start: $text$duration"
  done
  ((${#faults[@]} > 0)) || echo "  only those of the workload"
  ((${#needed[@]} == 0)) || echo "Functions of $swarm_file that it calls, for any of these machines: ${needed[*]}"
  ((${#unsafe_lines[@]} > 0)) || return 0
  echo "UNSAFE: these lines can change this computer, or act outside the swarm:"
  printf '  %s\n' "${unsafe_lines[@]}"
}
