# cause: Each cache task reserves 5 GB of an 8 GB machine, so the two remaining zones have no memory for the tasks of a lost zone.
# expect: memory|reserv|insufficient resources|capacity|no room
# property: cache.running >= 5 within 2m
# args: --fault-kinds crash --by zone
set -e
lab cluster --managers 3 --workers 3 \
  --label manager1:zone=a --label manager2:zone=b --label manager3:zone=c \
  --label worker1:zone=a --label worker2:zone=b --label worker3:zone=c
lab image registry.example.com/cache:1 --listens-after 40s
docker service create -d --name cache --replicas 6 --reserve-memory 5g --placement-pref spread=node.labels.zone \
  --health-cmd 'nc -z localhost 6379' --health-interval 5s --health-start-period 2m \
  registry.example.com/cache:1
lab wait 'cache.running >= 6'
