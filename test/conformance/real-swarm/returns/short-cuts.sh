# Eight workers are cut off for 10 s, which is within the grace period of a worker that has just sent a heartbeat.
. /lab/lib.sh
lab cluster --managers 1 --workers 8
for round in 1 2 3 4 5; do
  from=$(now)
  lab isolate worker{1..8}; sleep 10; lab heal; sleep 21
  docker events --since "$from" --until "$(now)" --filter type=node --format '{{.Actor.Attributes.name}} {{index .Actor.Attributes "state.new"}}' >events
  for node in worker{1..8}; do
    echo "isolation 10 | marked as down: $(grep -q "$node down" events && echo yes || echo no)"
  done
done
