# The engines of workers restart six seconds after the leader was cut off. Each waits for its swarm before it answers.
. /lab/lib.sh
lab cluster --managers 3 --workers 3
witness=manager1
for round in 1 2 3; do
  until [ "$(managers Reachable | wc -l)" = 2 ] && ! docker -c "$witness" node ls | grep -qE 'Down|Unknown'; do sleep 1; done; sleep 6
  leader=$(managers Leader) witness=$(managers Reachable | head -1)
  lab isolate "$leader"; sleep 6
  back=$(now)
  for node in worker{1..3}; do after 'isolation of the leader | restart takes' ssh "$node" systemctl restart docker >"$node" & done
  wait; cat worker?
  until [ -n "$(managers Leader)" ]; do sleep 1; done
  lab heal
done
