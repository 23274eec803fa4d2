# cause: Zone a holds two of the three managers, so its loss costs the quorum and nothing replaces the lost task.
# expect: quorum|majority|no leader|without a leader|(two|2) of (the |its )?(three|3) managers
# property: orders.running >= 3 within 2m
# args: --fault-kinds crash --by zone
set -e
lab cluster --managers 3 --workers 3 \
  --label manager1:zone=a --label manager2:zone=a --label manager3:zone=b \
  --label worker1:zone=a --label worker2:zone=b --label worker3:zone=c
lab image registry.example.com/orders:2 --listens-after 30s
docker service create -d --name orders --replicas 3 --constraint node.role==worker \
  --placement-pref spread=node.labels.zone \
  --health-cmd 'curl -f http://localhost/' --health-interval 5s --health-start-period 90s \
  registry.example.com/orders:2
lab wait 'orders.running >= 3'
