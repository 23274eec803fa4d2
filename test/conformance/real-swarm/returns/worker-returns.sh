# Workers go away and return, each in another way. They do not affect each other, so their rounds overlap. The isolations
# follow one another, because the rig heals all of them at once.
. /lab/lib.sh
setup 1 8 worker{1..8}
start_probe
for n in {1..7}; do
  node=worker$n; round ${rounds[n - 1]} >"round.$n" & pids+=" $!"
  sleep 8
done
node=worker8
for each in "${rounds[@]:7}"; do round $each; done >round.8
wait $pids
stop_probe
cat round.?
