# cause: worker2, the only other machine with the ledger's label, was left drained after maintenance and cannot take the task.
# expect: drain|availability|maintenance|worker2 is not (active|available)
# property: ledger.running >= 1 within 100s
# args: --fault-kinds crash --concurrent 1
set -e
lab cluster --managers 1 --workers 3 --label worker1:tier=data --label worker2:tier=data
lab image registry.example.com/ledger:6 --listens-after 40s
docker node update --availability drain worker2
docker service create -d --name ledger --constraint node.labels.tier==data \
  --health-cmd 'curl -f http://localhost/' --health-interval 5s --health-start-period 2m \
  registry.example.com/ledger:6
lab wait 'ledger.running >= 1'
