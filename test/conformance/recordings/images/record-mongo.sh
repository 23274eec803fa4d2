#!/usr/bin/env bash
# Records what real MongoDB servers do with the data of other versions, and with data that another server uses.
# Usage: record-mongo.sh BIN_6 BIN_7 BIN_8 > mongo.txt
set -u
declare -A bin=([6]=$1 [7]=$2 [8]=$3)
folder=$(mktemp -d)
cd "$folder" || exit

# start VERSION NAME: starts a server on a Unix socket, and waits until it is ready or has exited.
start() {
  : > "$2.log"
  "${bin[$1]}/mongod" --dbpath data --bind_ip "$folder/$2.sock" --nounixsocket > "$2.log" 2>&1 &
  pid=$!
  until grep -q 'Waiting for connections' "$2.log" || ! kill -0 $pid 2> /dev/null; do sleep 0.1; done
}
stop() { ! kill "$1" 2> /dev/null || wait "$1"; }
report() {
  if kill -0 $pid 2> /dev/null; then echo "== $1: runs"; else wait $pid; echo "== $1: exits with $?"; fi
  grep -E '"s":"[EF]"' last.log | head -1 | sed -E 's/.*"msg"://' | cut -c1-240
}

for versions in '6 7' '6 8' '7 8 7' '8 7' '7 6'; do
  rm -rf data; mkdir data; pid=
  for version in $versions; do
    [ -z "$pid" ] || stop $pid
    start "$version" last
  done
  report "$versions"
  stop $pid
done
rm -r data; mkdir data
start 8 first
first=$pid
start 8 last
report 'a second server'
stop $pid; stop $first
rm -r "$folder"
