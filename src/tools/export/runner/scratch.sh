## The workload's folder and environment. The export has checked its lines for exactly these.

check_files() {
  local path
  for path in "${copies[@]}"; do
    [[ -e $path ]] || refuse "There is no $path here: run the test in the folder of $workload_name."
  done
  for path in "${!checksum[@]}"; do
    [[ ${checksum[$path]} == absent || $(sha256sum <"$path") == "${checksum[$path]}"* ]] ||
      refuse "$path has changed since the export checked it: export the test again."
  done
}

# A symbolic link could lead out of the scratch folder, so its target is copied.
fill_scratch_folder() {
  local path text start=$dir/scratch/lab
  mkdir -p "$start" "$dir/scratch/home" "$dir/scratch/tmp" || return
  for path in "${folders[@]}"; do mkdir -p "$start/$path" || return; done
  for path in "${copies[@]}"; do
    mkdir -p "$start/$(dirname "./$path")" && cp -RL "./$path" "$start/$(dirname "./$path")/" || return
  done
  for path in "${!checksum[@]}"; do if [[ ${checksum[$path]} == absent ]]; then rm -f "$start/$path"; fi; done
  for path in "${windows_scripts[@]}"; do
    text=$(cat "./$path"; echo .) text=${text%.} text=${text#$'\xef\xbb\xbf'}
    chmod u+w "$start/$path" && printf %s "${text//$'\r\n'/$'\n'}" >"$start/$path" || return
  done
  printf '%s\n' "$workload_text" >"$start/${workload_name:-workload.sh}"
}

# The only folder on the workload's PATH.
fill_bin() {
  local name script
  local -a paths stand_ins=(lab docker ssh sudo sh hostname)
  script=$(realpath "$0")
  for name in curl docker-compose rm; do if command -v "$name" >/dev/null; then stand_ins+=("$name"); fi; done
  mapfile -t paths < <(type -P "${allowed[@]}")
  mkdir "$dir/bin" && ln -s "${paths[@]}" "$dir/bin/" && rm -f "${stand_ins[@]/#/$dir/bin/}" || return
  for name in "${stand_ins[@]}"; do
    echo "#!$BASH" >"$dir/bin/$name"
    case $name in
      sh) echo 'exec bash "$@"' ;;
      sudo) echo 'while [[ $1 == -[En] ]]; do shift; done; exec env "$@"' ;;
      *) printf 'exec %q %q --as %q %q "$@"\n' "$BASH" "$script" "$name" "$dir" ;;
    esac >>"$dir/bin/$name"
  done
  chmod +x "${stand_ins[@]/#/$dir/bin/}"
}

# Without any entry in `auths`, `docker login` would use the operator's key chain.
use_scratch_docker_config() {
  local own=${DOCKER_CONFIG:-${HOME-}/.docker}
  mkdir "$dir/docker"
  echo '{"auths":{"swarmlab.invalid":{}}}' >"$dir/docker/config.json"
  ln -s "$own/cli-plugins" "$dir/docker/cli-plugins"
  if [[ -e $own/ca.pem ]]; then export DOCKER_CERT_PATH=${DOCKER_CERT_PATH:-$own}; fi
  export DOCKER_CONFIG=$dir/docker
}

# What the stand-ins need to know, since each is a new process.
write_for_stand_ins() {
  local name
  printf 'swarm_file=%q own_folder=%q own_path=%q own_home=%q\n' "$swarm_file" "$PWD" "$PATH" "${HOME-}"
  printf 'has_unsafe_lines=%q first_host=%q\n' "${unsafe_lines[0]:+1}" "${real[${machines[0]}]}"
  for name in "${hosts[@]}"; do printf 'engine[%q]=%q\n' "$name" "${engine[$name]}"; done
  for name in "${machines[@]}"; do printf 'real[%q]=%q\n' "$name" "${real[$name]}"; done
  for name in "${computed_names[@]}"; do if [[ -z ${engine[$name]-} ]]; then printf 'named %q\n' "$name"; fi; done
}

prepare_workload() {
  [[ $dir =~ ^[[:alnum:]/_.+-]+$ ]] || refuse "The workload could split the path $dir into words: set TMPDIR to a folder with a plain name."
  { fill_scratch_folder && fill_bin; } || refuse "The scratch folder could not be prepared in $dir."
  write_for_stand_ins >"$dir/for-stand-ins"
  export -p >"$dir/environment"
}

# Call it in a job. A stack's workload is swarmlab's own and only reads files, so it stays in the current folder.
run_workload() {
  local name file=$dir/scratch/lab/workload.sh endpoint=${engine[${real[${machines[0]}]}]}
  local -a removed=()
  if [[ -n $workload_name ]]; then
    use_scratch_docker_config
    cd "$dir/scratch/lab" || exit
    export HOME=$dir/scratch/home
    file=$workload_name
  fi
  # Otherwise `>/dev/stderr` would empty the operator's log.
  if [[ -f /dev/stdout ]]; then exec > >(cat); fi
  if [[ -f /dev/stderr ]]; then exec 2> >(cat >&2); fi
  for name in $(compgen -A function); do unset -f "$name"; done
  # Functions come before any PATH that an unsafe line sets.
  if ((${#unsafe_lines[@]} > 0)); then
    for name in lab docker ssh sudo; do eval "$name() { $dir/bin/$name \"\$@\"; }; export -f $name"; done
  fi
  for name in BASH_ENV BASHOPTS SHELLOPTS CDPATH OLDPWD TAR_OPTIONS "${hidden[@]}"; do removed+=(-u "$name"); done
  exec timeout -k 5 "$workload_limit" env "${removed[@]}" "PATH=$dir/bin${unsafe_lines[0]:+:$PATH}" "TMPDIR=$dir/scratch/tmp" \
    "DOCKER_HOST=$endpoint" "SWARMLAB_ENGINE=$endpoint" bash -- "$file"
}

# A late probe may still write to the folder, but cannot find it under another name.
remove_scratch_folder() {
  mv "$dir" "$dir.ended"
  rm -rf "$dir.ended" 2>/dev/null || { chmod -R u+rwx "$dir.ended"; rm -rf "$dir.ended"; }
}
