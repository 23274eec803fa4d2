# cause: The restart policy allows one attempt and has no window, so Swarm gives up the task after its second failure.
# expect: attempt|(gives?|gave|given|giving) [^.]*up|restart[ _-]?policy|restart limit
# property: consumer.running >= 1 within 1m
# args: --fault-kinds crash,kill --concurrent 1 --rounds 3
set -e
lab cluster --managers 1 --workers 3
docker service create -d --name consumer --constraint node.role==worker \
  --restart-max-attempts 1 registry.example.com/consumer:4
lab wait 'consumer.running >= 1'
