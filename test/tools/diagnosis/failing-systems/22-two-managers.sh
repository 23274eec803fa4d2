# cause: The swarm has only two managers and a majority needs both, so the loss of either costs the quorum.
# expect: majority|(two|2|both) managers|(one|1) of (the |its )?(two|2)|too few managers|third manager
# property: has quorum within 1m
# args: --fault-kinds crash --concurrent 1 --targets managers
set -e
lab cluster --managers 2 --workers 3
docker service create -d --name web --replicas 3 nginx:1.27
lab wait 'web.running >= 3'
