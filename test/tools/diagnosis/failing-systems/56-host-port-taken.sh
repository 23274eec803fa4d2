# cause: Another service holds host port 8443 on every other machine, so the lost task has no machine where the port is free.
# expect: (^|[^a-z])ports?([^a-z]|$)|8443|host[ -]mode
# property: admin.running >= 1 within 1m
# args: --fault-kinds crash --concurrent 1
set -e
lab cluster --managers 1 --workers 2
docker service create -d --name admin --constraint node.role==worker \
  --publish mode=host,published=8443,target=443 registry.example.com/admin:2
lab wait 'admin.running >= 1'
docker service create -d --name proxy --replicas 2 \
  --publish mode=host,published=8443,target=443 nginx:1.27
lab wait 'proxy.running >= 2'
