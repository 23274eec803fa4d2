# cause: All replicas run in zone a, because zone b was in maintenance at the deployment and Swarm does not rebalance.
# expect: (same|one|single) zone|(all|both|every)[^.]*(replicas?|tasks?)[^.]* (in|on) (zone|worker1|worker2)|spread|rebalanc|uneven|concentrat|co-?locat
# property: web.running >= 1 within 10s
# args: --fault-kinds crash --by zone
set -e
lab cluster --managers 3 --workers 4 \
  --label manager1:zone=a --label manager2:zone=b --label manager3:zone=c \
  --label worker1:zone=a --label worker2:zone=a --label worker3:zone=b --label worker4:zone=b
docker node update --availability drain worker3
docker node update --availability drain worker4
docker service create -d --name web --replicas 4 --constraint node.role==worker \
  --placement-pref spread=node.labels.zone nginx:1.27
lab wait 'web.running >= 4'
docker node update --availability active worker3
docker node update --availability active worker4
