# cause: The broker is constrained to the engine label storage=nvme, which only worker3 has.
# expect: constrain|placement|pinned|only (on )?worker3|label|nvme|(tied|bound|restricted) to
# property: broker.running >= 1 within 80s
# args: --fault-kinds crash --concurrent 1
set -e
lab cluster --managers 1 --workers 3 --engine-label worker3:storage=nvme \
  --engine-label worker1:storage=hdd --engine-label worker2:storage=hdd
lab image registry.example.com/broker:3 --start 35s
docker service create -d --name broker --constraint engine.labels.storage==nvme registry.example.com/broker:3
lab wait 'broker.running >= 1'
