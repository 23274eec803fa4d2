# cause: A constraint confines all replicas to zone a, so none can run while that zone is down.
# expect: constrain|placement|pinned|confined|only (in |on )?(zone[ =]+a|worker1)|zone ?== ?a|(tied|bound|restricted) to
# property: billing.running >= 1 within 2m
# args: --fault-kinds crash --by zone
set -e
lab cluster --managers 3 --workers 4 \
  --label manager1:zone=c --label manager2:zone=a --label manager3:zone=b \
  --label worker1:zone=a --label worker2:zone=a --label worker3:zone=b --label worker4:zone=c
lab image registry.example.com/billing:2 --listens-after 45s
docker service create -d --name billing --replicas 3 --constraint node.labels.zone==a \
  --health-cmd 'curl -f http://localhost/' --health-interval 5s --health-start-period 2m \
  registry.example.com/billing:2
lab wait 'billing.running >= 3'
