# cause: An engine label constraint puts both gateway replicas on worker3, the only machine that it allows.
# expect: constraint|(^|[^e])placement|pinned|pins|tied to|bound to|restricted to|label|only (on )?worker3
# property: gateway responds within 1m
# args: --fault-kinds crash --concurrent 1 --targets workers
set -e
lab cluster --managers 3 --workers 3 --engine-label worker3:tier=edge
lab image registry.example.com/gateway:1 --listens-after 20s
docker service create -d --name gateway --replicas 2 --constraint engine.labels.tier==edge -p 8080:80 \
  --health-cmd 'curl -f http://localhost/' --health-interval 5s --health-start-period 1m \
  registry.example.com/gateway:1
lab wait 'gateway.running >= 2'
lab wait gateway responds
