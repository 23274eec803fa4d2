# cause: A constraint confines billing to zone a, so no machine can take its tasks when that zone is lost.
# expect: constraint|(^|[^e])placement|pinned|pins|tied to|bound to|restricted to|confined|only (in |the )*zone|only (on )?(manager1|worker1|worker2)
# property: billing.running >= 1 within 2m
# args: --fault-kinds crash --by zone
set -e
lab cluster --managers 3 --workers 4 \
  --label manager1:zone=a --label manager2:zone=b --label manager3:zone=c \
  --label worker1:zone=a --label worker2:zone=a --label worker3:zone=b --label worker4:zone=c
lab image registry.example.com/billing:9 --listens-after 45s
docker service create -d --name billing --replicas 2 --constraint node.labels.zone==a \
  --health-cmd 'curl -f http://localhost/' --health-interval 5s --health-start-period 2m \
  registry.example.com/billing:9
lab wait 'billing.running >= 2'
