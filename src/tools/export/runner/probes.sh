## Probes: background jobs that poll the real swarm, and append what they see to the log

list_containers() {
  local listing name status found=''
  listing=$(docker_on "$1" 3 ps --filter label=com.docker.swarm.task.id --format '{{.Names}} {{.Status}}') || return 1
  while read -r name status; do
    case $status in
      '') ;;
      *unhealthy* | *starting* | *Paused*) found+=" ?$name" ;;
      *) found+=" $name" ;;
    esac
  done <<<"$(sort <<<"$listing")"
  echo "$found"
}

probe_containers() {
  local began=$now found
  if found=$(list_containers "$1"); then report containers "$1" "$began" "$found"
  else echo "$began silent $1 $began" >>"$dir/log"; fi
}

# Follows the events of an engine, which date each change more exactly than the probes do.
follow_events() {
  local name action found
  while read -r name action; do
    case $action in
      die) report died "$1" "$name" ;;
      start | health_status* | pause | unpause)
        clock
        if found=$(list_containers "$1"); then echo "$now changed $1 $now $found" >>"$dir/log"; fi ;;
    esac
  done
  report stream-ended "$1"
  probe_containers "$1"
}

# A manager can list nodes only through a leader, so its answer shows that the two are connected.
probe_nodes() {
  local began=$now listing
  if listing=$(docker_on "$1" 2 node ls --format '{{.Hostname}},{{.Status}},{{.ManagerStatus}}'); then
    report nodes "$1" "$began" "${listing//$'\n'/ }"
  else echo "$began nodes $1 $began" >>"$dir/log"; fi
}

probe_services() {
  local began=$now counts specs='' running=''
  local -a names
  if counts=$(docker_on "$1" 3 service ls --format '{{.Name}} {{.Replicas}}'); then
    mapfile -t names <<<"$(cut -d' ' -f1 <<<"$counts")"
    if [[ -z $counts ]] || {
      specs=$(docker_on "$1" 3 service inspect "${names[@]}" --format '{{.Spec.Name}} {{if .UpdateStatus}}{{.UpdateStatus.State}}{{else}}none{{end}}{{range .Endpoint.Ports}} {{.Protocol}},{{.PublishedPort}},{{.TargetPort}},{{.PublishMode}}{{end}}') &&
        running=$(docker_on "$1" 3 service ps "${names[@]}" --no-trunc --filter desired-state=running --format '{{.Name}} {{.ID}} {{.Node}} {{.CurrentState}}')
    }; then
      report services "$began" "${counts//$'\n'/;}|${specs//$'\n'/;}|${running//$'\n'/;}"
      return
    fi
  fi
  report no-services
}

probe_port() {
  local began=$now
  if with_swarm_file request "$3" "$4" </dev/null; then report response "$1" "$2" "$began" yes; else report response "$1" "$2" "$began"; fi
}

# start_probe SOURCE IS_URGENT COMMAND...: runs at most one probe of a source at a time, and one in each interval.
start_probe() {
  local interval=$long_interval
  if [[ -n $2 ]]; then interval=$short_interval; fi
  if [[ -n ${busy[$1]-} ]] || ((now < ${asked_at[$1]-0} + interval)); then return; fi
  busy[$1]=1 asked_at[$1]=$now
  "${@:3}" >/dev/null 2>&1 &
}

start_probes() {
  local host key
  for host in "${hosts[@]}"; do
    start_probe "containers $host" "${is_off[$host]-}$is_waiting" probe_containers "$host"
    if [[ -n ${is_manager[$host]-} ]]; then start_probe "nodes $host" "$needs_quorum$is_waiting" probe_nodes "$host"; fi
  done
  if [[ -n $leader && -n $needs_view$is_waiting ]]; then start_probe services yes probe_services "$leader"; fi
  for key in "${!wanted_ports[@]}"; do
    if [[ -z ${busy[response $key]-} ]] && ((now >= ${asked_at[response $key]-0} + short_interval)); then send_request "${key% *}" "${key#* }"; fi
  done
}

# Sends requests to the machines in turn, leaving out those that a fault has taken away, like an ideal load balancer.
send_request() {
  local key="$1 $2" each protocol published target mode port='' host other
  local -a usable=() serving=()
  for each in ${ports[$1]-}; do
    IFS=, read -r protocol published target mode <<<"$each"
    if [[ $protocol == tcp && $published != 0 && ($2 == first || $2 == "$published" || $2 == "$target") ]]; then port=$published; break; fi
  done
  if [[ -z $port ]]; then start_probe "response $key" yes report response "$1" "$2" "$now"; return; fi
  for host in "${hosts[@]}"; do if [[ ${containers[$host]-} =~ [\ ?]"$1". ]]; then serving+=("$host"); fi; done
  for host in "${hosts[@]}"; do
    if [[ -n ${is_off[$host]-}${holders[isolate $host]-} ]]; then continue; fi
    for other in "${serving[@]}"; do
      if [[ $other == "$host" || ($mode != host && -z ${holders[isolate $other]-}${holders[block $host $other]-}${holders[block $other $host]-}) ]]; then
        usable+=("$host")
        break
      fi
    done
  done
  ((${#usable[@]} > 0)) || usable=("${hosts[@]}")
  turns[$key]=$((${turns[$key]-0} + 1)) host=${usable[${turns[$key]} % ${#usable[@]}]}
  start_probe "response $key" yes probe_port "$1" "$2" "$host" "$port"
}
