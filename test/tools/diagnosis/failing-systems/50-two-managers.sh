# cause: The swarm has only two managers, so the loss of either one leaves no majority.
# expect: (two|2|both) managers|too few managers|even number|majority|(one|1) of (the |its )?(two|2)|third manager|(three|3) managers
# property: has quorum within 1m
# args: --fault-kinds crash --concurrent 1 --targets managers
set -e
lab cluster --managers 2 --workers 2
docker service create -d --name web --replicas 3 nginx:1.27
lab wait 'web.running >= 3'
