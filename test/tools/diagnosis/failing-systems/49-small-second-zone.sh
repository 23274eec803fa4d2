# cause: The machines of zone b have too little memory for the 6 GB reservation of the tasks that zone a loses.
# expect: memory|reserv|insufficient resources|no room|capacity|too small
# property: analytics.running >= 2 within 2m
# args: --fault-kinds crash --by zone
set -e
lab cluster --managers 1 --workers 4 \
  --label worker1:zone=a --label worker2:zone=a --label worker3:zone=b --label worker4:zone=b \
  --memory manager1=2g --memory worker1=16g --memory worker2=16g --memory worker3=8g --memory worker4=4g
lab image registry.example.com/analytics:3 --listens-after 45s
docker service create -d --name analytics --replicas 2 --reserve-memory 6g \
  --placement-pref spread=node.labels.zone \
  --health-cmd 'curl -f http://localhost/' --health-interval 5s --health-start-period 2m \
  registry.example.com/analytics:3
lab wait 'analytics.running >= 2'
