# cause: Two of the three managers are in zone b, so the loss of that zone takes the majority.
# expect: (two|2) of (the |its )?(three|3)|majority|managers[^.]*zone|zone[^.]*managers|(one|1) of (the |its )?(three|3) managers
# property: has quorum within 90s
# args: --fault-kinds crash --by zone
set -e
lab cluster --managers 3 --workers 2 \
  --label manager1:zone=a --label manager2:zone=b --label manager3:zone=b \
  --label worker1:zone=a --label worker2:zone=b
docker service create -d --name web --replicas 4 --placement-pref spread=node.labels.zone nginx:1.27
lab wait 'web.running >= 4'
