# cause: The restart condition is none, so Swarm never replaces the task of a lost machine.
# expect: restart.(condition|policy)|condition[^.]*none|(never|not) (be )?restart
# property: consumer.running >= 3 within 2m
# args: --fault-kinds crash --concurrent 1 --targets workers
set -e
lab cluster --managers 3 --workers 3
docker service create -d --name consumer --replicas 3 --constraint node.role==worker --restart-condition none \
  registry.example.com/consumer:1
lab wait 'consumer.running >= 3'
