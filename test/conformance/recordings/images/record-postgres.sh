#!/usr/bin/env bash
# Records what real PostgreSQL servers do with the data of another version, and with data that another server uses.
# Usage, as a user other than root: record-postgres.sh OLD_BIN NEW_BIN > postgres.txt
set -u
old=$1 new=$2 folder=$(mktemp -d)
cd "$folder" || exit
mkdir first second
options=(-c listen_addresses= -c log_line_prefix=)

# As in a container, the server is process 1, and has its own shared memory.
contained() { exec unshare --map-current-user --pid --ipc --fork --kill-child=SIGINT "$@"; }
plain() { exec "$@"; }
version() { "$1/postgres" --version | grep -oE '[0-9]+' | head -1; }

# start HOW BIN DATA SOCKETS: starts a server, and waits until it is ready or has exited.
start() {
  : > "$4.log"
  "$1" "$2/postgres" -D "$3" -k "$folder/$4" "${options[@]}" > "$4.log" 2>&1 &
  pid=$!
  until grep -q 'ready to accept' "$4.log" || ! kill -0 $pid 2> /dev/null; do sleep 0.1; done
}
# The server is the child of unshare, or the process itself.
stop() { kill -INT "$(pgrep -P "$1" -f -- "-k $folder" || echo "$1")"; wait "$1"; }
report() {
  if kill -0 $pid 2> /dev/null; then echo "== $1: runs"; else wait $pid; echo "== $1: exits with $?"; fi
  sed -E "s|$folder|/tmp|g; s/PID [0-9]+/PID N/" second.log
  ! kill -0 $pid 2> /dev/null || stop $pid
}

for bin in "$old" "$new"; do "$bin/initdb" -A trust -D "data$(version "$bin")" > /dev/null; done
for bin in "$old" "$new"; do
  for data in data*; do
    start contained "$bin" "$data" second
    report "$(version "$bin") on the data of $(cat "$data/PG_VERSION")"
  done
done
for how in plain contained; do
  start $how "$new" "data$(version "$new")" first
  first=$pid
  start $how "$new" "data$(version "$new")" second
  report "a second $how server"
  stop $first
done
rm -r "$folder"
