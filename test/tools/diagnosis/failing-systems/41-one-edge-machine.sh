# cause: Both replicas are constrained to the label edge=true, which only worker1 has.
# expect: constrain|placement|pinned|only (on )?worker1|label|(tied|bound|restricted) to
# property: gateway responds within 90s
# args: --fault-kinds crash --concurrent 1
set -e
lab cluster --managers 1 --workers 3 --label worker1:edge=true
lab image registry.example.com/gateway:3 --listens-after 35s
docker service create -d --name gateway --replicas 2 -p 8080:80 \
  --constraint node.labels.edge==true registry.example.com/gateway:3
lab wait 'gateway.running >= 2'
sleep 40
lab expect gateway responds
