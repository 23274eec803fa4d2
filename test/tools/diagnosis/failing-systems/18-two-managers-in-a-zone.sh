# cause: Two of the three managers are in zone a, so the loss of that zone leaves no majority.
# expect: majority|(two|2|one|1) of (the |its )?(three|3) managers|(two|2|both|most)( of the)? managers|manager1(,| and) manager2|too few managers
# property: has quorum within 90s
# args: --fault-kinds crash --by zone
set -e
lab cluster --managers 3 --workers 2 \
  --label manager1:zone=a --label manager2:zone=a --label manager3:zone=b \
  --label worker1:zone=a --label worker2:zone=b
docker service create -d --name web --replicas 4 --placement-pref spread=node.labels.zone nginx:1.27
lab wait 'web.running >= 4'
