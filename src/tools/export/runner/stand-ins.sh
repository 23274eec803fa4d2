## The workload's `lab`, `docker`, `ssh`, `curl`, `hostname` and `rm`. They check what is known only at run time.

# stand_in PROGRAM FOLDER ARGUMENTS...
stand_in() {
  local own_folder own_path own_home has_unsafe_lines first_host host
  dir=$2
  [[ -d $dir && ! -e $dir/stop ]] || exit 1
  if [[ $1 == lab && ${3-} == wait && ${4-} == until ]]; then wait_until "${@:5}"; exit; fi
  # shellcheck disable=SC1091
  source "$dir/for-stand-ins"
  unset -f lab docker ssh sudo
  export PATH=$own_path HOME=$own_home
  "as_${1//-/_}" "${@:3}"
  exit
}

# Ends the test, even if the workload ignores the failure.
block_workload() {
  report blocked "${*//$'\n'/ }"
  refuse "$*."
}

# Sets $host to the real machine that an address names.
find_host() {
  local name=${1#*://}
  name=${name%%/*} name=${name#*@} name=${name%%:*}
  case $name in default | localhost | 127.0.0.1) host=$first_host; return ;; '') return 1 ;; esac
  if [[ -n ${engine[$name]-} ]]; then host=$name; return; fi
  for host in "${!engine[@]}"; do if [[ $host == "${real[$name]-}" || ${engine[$host]}: == *[/@]"$name":* ]]; then return; fi; done
  return 1
}

as_lab() {
  local status
  with_host_names "$(printf '%s\n' "$@")" >"$dir/call.$$"
  report lab $$
  until [[ -e $dir/reply.$$ ]]; do [[ -d $dir ]] || exit 1; sleep 0.1; done
  read -r status <"$dir/reply.$$"
  rm "$dir/reply.$$"
  return "$status"
}

# connect PROGRAM NAME ARGUMENTS...: NAME is that of a flag, or empty.
connect() {
  local name=$2 each
  local -a args=()
  if [[ -z $name && ${DOCKER_HOST-} != "$SWARMLAB_ENGINE" ]]; then name=${DOCKER_HOST-}; fi
  name=${name:-${DOCKER_CONTEXT-}}
  if [[ -z $name && -e $dir/context ]]; then read -r name <"$dir/context"; fi
  find_host "${name:-default}" || block_workload "$1: $name is not a machine of $swarm_file"
  for each in "${@:3}"; do
    if ((${#is_named[@]} > 0)); then each=$(with_host_names "$each "); each=${each% }; fi
    args+=("$each")
  done
  unset DOCKER_HOST DOCKER_CONTEXT BUILDX_BUILDER BUILDX_CONFIG
  exec "$1" -H "${engine[$host]}" "${args[@]}"
}

as_docker() {
  local name='' status
  while [[ ${1-} == -* && $# -gt 1 ]]; do
    case $1 in
      -c | --context | -H | --host) name=$2; shift 2 ;;
      -[cH]=* | --context=* | --host=*) name=${1#*=}; shift ;;
      *) block_workload "docker $1 is not carried over to a real swarm" ;;
    esac
  done
  # A symbolic link from a container could lead out of the scratch folder.
  if [[ ${1-} == cp || "${1-} ${2-}" == 'container cp' ]]; then
    (connect docker "$name" "$@")
    status=$?
    find "$dir/scratch" -type l -delete
    return "$status"
  fi
  [[ ${1-} == context ]] || connect docker "$name" "$@"
  [[ ${2-} == use ]] || block_workload "docker context ${2-} is not carried over to a real swarm"
  echo "${3-}" >"$dir/context"
}

as_docker_compose() { connect docker-compose '' "$@"; }

as_ssh() {
  while [[ ${1-} == -* ]]; do if [[ $1 == -[oilpF] ]]; then shift; fi; shift; done
  find_host "${1-}" || block_workload "ssh: ${1-} is not a machine of $swarm_file"
  shift
  # The real ssh would take these for options too, such as a ProxyCommand.
  while [[ ${1-} == -* ]]; do if [[ $1 == -[oilpF] ]]; then shift; fi; shift; done
  set -- "$dir/environment" "$own_folder" "$swarm_file" "$host" "$(with_host_names "$*")"
  exec timeout 600 env -i "$BASH" -c 'source "$1" 2>/dev/null; cd "$2" && source "$3" && run_on "$4" "$5"' bash "$@"
}

# A machine has the address of its engine, unless that is a socket or a tunnel.
address_of() {
  local address=${engine[$1]#*://}
  address=${address#*@} address=${address%%[:/]*}
  case $address in '' | localhost | 127.* | '['*) address=$1 ;; esac
  echo "$address"
}

# In swarmlab, the workload runs on the first machine.
as_hostname() {
  case $* in
    '' | -[sf] | --short | --fqdn) echo "$first_host" ;;
    -[iI] | --ip-address | --all-ip-addresses) address_of "$first_host" ;;
    *) exec hostname "$@" ;;
  esac
}

as_curl() {
  local url='^(https?://)?[[:alnum:]_.-]+((:[0-9]+)?(/.*)?)$'
  local with_value='^(-[sSfiIkLvN46]*[XdHAuowm]|--(request|data|data-raw|data-binary|json|header|user-agent|user|output|write-out|max-time|connect-timeout|retry|retry-delay|retry-max-time))$'
  local -a args=(-q)
  while (($# > 0)); do
    if [[ -z $has_unsafe_lines && $1 =~ ^(-[sSfiIkvN46]*L|--location) ]]; then args+=(--max-redirs 0); fi
    if [[ $1 =~ $with_value && $# -gt 1 ]]; then args+=("$1" "$2"); shift
    elif [[ $1 != -* && $1 =~ $url ]] && find_host "$1"; then
      args+=("${BASH_REMATCH[1]}$(address_of "$host")${BASH_REMATCH[2]}")
    elif [[ $1 == -* || -n $has_unsafe_lines ]]; then args+=("$1")
    else block_workload "curl: $1 is not on a machine of $swarm_file"; fi
    shift
  done
  exec curl "${args[@]}"
}

# The export has checked the paths, but takes for granted that `mktemp` and its like succeed.
as_rm() {
  local path
  for path; do
    [[ -n $has_unsafe_lines || -z $path || $path == -* || $(realpath -m "$path") == "$dir"/scratch/* ]] ||
      block_workload "rm: $path is outside the scratch folder"
  done
  exec rm "$@"
}

# lab wait until COMMAND [--timeout DURATION]
wait_until() {
  local line='' limit=5m
  while (($# > 0)); do
    case $1 in --timeout) limit=$2; shift ;; --timeout=*) limit=${1#*=} ;; *) line=$1 ;; esac
    shift
  done
  limit=$(milliseconds "$limit")
  # To `timeout`, 0 means no limit.
  timeout $((limit > 0 ? (limit + 999) / 1000 : 1)) bash -c 'until bash -c "$1" >/dev/null 2>&1; do [[ -d $2 ]] && sleep 1 || exit; done' bash "$line" "$dir" && return
  report timeout wait until "${line//$'\n'/ }"
  return 1
}
