# What the scripts of this folder share: the installation, and running steps side by side.
#
# The step NAME is the function step_NAME, with `_` for `-`. It fails when any of its commands does.
# shellcheck shell=bash

scratch=$(mktemp -d)
trap 'rm -rf "$scratch"' EXIT
mkdir "$scratch/results"
checkout=$PWD
started=()
# If set, the folder with a file for each step that has passed before. Those steps are not run again.
passed_steps=

# Tests and conformance suites fail instead of skipping when a program is missing.
export CI=true
# The tests use the build that `step_install` makes.
export TEST_DIST=true
# The browser tests need a third less CPU time than with the whole browser.
export CHROMIUM=${CHROMIUM:-/usr/bin/chromium-headless-shell}
export npm_config_audit=false npm_config_fund=false npm_config_update_notifier=false

# The flags of test/support/node-flags.ts, as other steps keep the cores busy.
swarmlab() { node --max-semi-space-size=64 --single-threaded-gc --import "$checkout/test/support/compiler-flags.js" "$checkout/dist/cli.js" "$@"; }

vitest() { NO_COLOR=1 node_modules/.bin/vitest run "$@"; }

# Prints the digest in the output of `swarmlab run --json`.
digest() { tail -n 1 | jq --exit-status --raw-output .digest; }

# skip REASON: ends a step that cannot run on this machine.
skip() {
  echo "$1"
  echo skipped >"$scratch/skipped-$step"
  exit
}

step_programs() {
  local missing=() program
  # Docker's library for Python is a client that a test talks to the server with.
  /usr/bin/python3 -c 'import docker' 2>/dev/null || missing+=(python3-docker)
  # Runs the documented fixture, in any Python that has that library too.
  /usr/bin/python3 -c 'import pytest' 2>/dev/null || python3 -c 'import docker, pytest' 2>/dev/null || missing+=(python3-pytest)
  # Makes the pseudo-terminals in which tests type at the shell.
  command -v script >/dev/null || missing+=(bsdutils)
  command -v column >/dev/null || missing+=(bsdextrautils)
  command -v envsubst >/dev/null || missing+=(gettext-base)
  command -v bwrap >/dev/null || missing+=(bubblewrap)
  [ -x "$CHROMIUM" ] || missing+=(chromium-headless-shell)
  for program in redis-server jq gawk shellcheck; do
    command -v "$program" >/dev/null || missing+=("$program")
  done
  if ((${#missing[@]} > 0)); then install_packages "${missing[@]}"; fi
}

# install_packages PACKAGE...: installs packages of Debian. Steps take turns, because apt fails while it is in use.
install_packages() {
  local as_root=()
  if ((EUID != 0)); then as_root=(sudo); fi
  flock "$scratch/apt" "${as_root[@]}" apt-get update -qq
  flock "$scratch/apt" "${as_root[@]}" apt-get install -qq -y --no-install-recommends "$@" >/dev/null
}

# Builds `dist`, which `npm ci` does too, and packs it. Chosen steps use the packages that are installed.
step_install() {
  if ((${#chosen[@]} > 0)) && [ -d node_modules ]; then npm run --silent build >/dev/null; else npm ci 2>&1 | tee "$scratch/npm-ci"; fi
  # A new user's first command prints a few lines.
  [ ! -e "$scratch/npm-ci" ] || (($(wc -l <"$scratch/npm-ci") <= 25))
  npm pack --silent --ignore-scripts --pack-destination "$scratch"
}

# resume KEY: remembers the steps that pass with this key, this version of Node.js and these files, committed or not.
resume() {
  local tree
  tree=$(export GIT_INDEX_FILE=$scratch/index && git read-tree HEAD && git add --all && git write-tree)
  passed_steps=$(git rev-parse --absolute-git-dir)/passed-steps/$tree-$(node --version)-$1
  mkdir -p "$passed_steps"
}

# Sets `first_seed` from FIRST_SEED, and skips the steps that have passed with it. The gate's seeds start at 1.
choose_first_seed() {
  first_seed=${FIRST_SEED:-1001}
  if [[ ! $first_seed =~ ^[1-9][0-9]{0,8}$ ]]; then
    echo "FIRST_SEED must be a whole number from 1 to 999999999" >&2
    exit 2
  fi
  export FIRST_SEED=$first_seed
  resume "$first_seed"
}

run_step() {
  local step=$1 start=$SECONDS log=$scratch/$1.log result=passed line
  # Not `command || result=...`, which would turn `set -e` off inside the command.
  set +e
  (
    set -eE
    trap 'echo "failed: $BASH_COMMAND" >&2' ERR
    "step_${step//-/_}"
  ) >"$log" 2>&1 </dev/null
  # shellcheck disable=SC2181
  if (($? != 0)); then result=FAILED; elif [ -e "$scratch/skipped-$step" ]; then result=skipped; fi
  times >"$log.times"
  line=$(awk -F '[ms ]+' -v step="$step" -v result=$result -v wall=$((SECONDS - start)) \
    'NR == 2 { printf "%-7s %-22s %4d s, %4d s of CPU", result, step, wall, ($1 + $3) * 60 + $2 + $4 }' "$log.times")
  if [[ $result == FAILED ]]; then echo "To repeat it: ${FIRST_SEED:+FIRST_SEED=$FIRST_SEED }.ci/${0##*/} $step" >>"$log"; fi
  if [[ $result == passed && -n $passed_steps ]]; then echo "$line (earlier)" >"$passed_steps/$step"; fi
  printf '\n== %s\n%s\n' "$line" "$(cat "$log")"
  echo "$line" >"$scratch/results/$step"
}

# together STEP...: runs the steps in this order, `at_a_time` of them side by side. Exits if one has failed.
together() {
  local step
  for step; do
    started+=("$step")
    if [[ -n $passed_steps && -e $passed_steps/$step ]]; then
      cp "$passed_steps/$step" "$scratch/results"
      continue
    fi
    while (($(jobs -pr | wc -l) >= at_a_time)); do wait -n || true; done
    echo "-- started: $step"
    # A step counts as failed until it has ended, so one that is killed fails too.
    echo "FAILED  $step" >"$scratch/results/$step"
    run_step "$step" &
  done
  wait
  if grep -rq '^FAILED' "$scratch/results"; then
    summary FAILED
    exit 1
  fi
}

summary() {
  printf '\n== %s after %d s\n' "$1" "$SECONDS"
  (cd "$scratch/results" && cat "${started[@]}")
}

# main STEP...: installs and builds. Then it runs these steps, or else each line of `stages`, one after the other.
# shellcheck disable=SC2048,SC2086,SC2154
main() {
  local step stage
  chosen=("$@")
  for step; do
    if [[ " ${stages[*]} " != *" $step "* ]]; then
      echo "there is no step '$step': choose from ${stages[*]}" >&2
      exit 2
    fi
  done
  passed_steps='' together programs install
  if (($# > 0)); then stages=("$*"); fi
  for stage in "${stages[@]}"; do together $stage; done
  summary passed
}
