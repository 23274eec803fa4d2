# The engine of the only manager restarts. It runs a task on an overlay, and has a pending task of an earlier version of
# its service, which the scheduler has dropped from its queue.
. /lab/lib.sh
setup 1 1 manager1
node=manager1
for round in {1..10}; do
  docker node update --availability pause worker1 >/dev/null
  docker service create -d --name db --constraint node.hostname==worker1 app:1 >/dev/null; sleep 1
  docker service scale -d db=2 >/dev/null; sleep 1
  docker node update --availability active worker1 >/dev/null; sleep 1
  earlier=$(rejected)
  ssh manager1 systemctl restart docker
  until [ "$(docker node inspect worker1 -f '{{.Status.State}}' 2>/dev/null)" = ready ] && runs overlay; do sleep 1; done; sleep 2
  echo "engine-restart | the outdated task is placed: $(docker service ps db --format '{{.CurrentState}}' | grep -q Pending && echo no || echo yes)"
  echo "engine-restart | rejected overlay tasks: $(($(rejected) - earlier))"
  docker service rm db >/dev/null
done
