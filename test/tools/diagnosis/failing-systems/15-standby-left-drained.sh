# cause: The only other machine that the constraint of ledger allows, worker2, was left drained after maintenance.
# expect: drain|availability|maintenance|worker2[^.]*(not active|inactive|unavailable)
# property: ledger.running >= 1 within 75s
# args: --fault-kinds crash --concurrent 1 --targets workers
set -e
lab cluster --managers 3 --workers 3 --label worker1:storage=san --label worker2:storage=san
docker node update --availability drain worker2
lab image registry.example.com/ledger:6 --listens-after 35s
docker service create -d --name ledger --constraint node.labels.storage==san \
  --health-cmd 'curl -f http://localhost/' --health-interval 5s --health-start-period 90s \
  registry.example.com/ledger:6
lab wait 'ledger.running >= 1'
