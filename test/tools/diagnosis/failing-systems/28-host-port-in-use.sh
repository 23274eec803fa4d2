# cause: Each proxy task binds port 80 in host mode, and that port is already in use on every remaining machine.
# expect: host.mode|mode=host|(^|[^a-z])ports?([^a-z]|$)
# property: proxy.running >= 3 within 1m
# args: --fault-kinds crash --concurrent 1 --targets workers
set -e
lab cluster --managers 1 --workers 2
docker service create -d --name proxy --replicas 3 --publish mode=host,published=80,target=80 nginx:1.27
lab wait 'proxy.running >= 3'
