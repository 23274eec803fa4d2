# cause: All replicas run in zone a, because they were placed while zone b was drained and Swarm does not rebalance them.
# expect: re-?balanc|uneven|not spread|concentrat|(same|one|single) zone|(all|both|every)[^.]*(tasks?|replicas?|containers?)[^.]*(zone|worker[12])|(zone|worker[12])[^.]*(all|both|every)[^.]*(tasks?|replicas?|containers?)|moves? back|(was|were) drained
# property: front responds within 10s
# args: --fault-kinds crash --by zone
set -e
lab cluster --managers 1 --workers 4 \
  --label worker1:zone=a --label worker2:zone=a --label worker3:zone=b --label worker4:zone=b
docker node update --availability drain worker3
docker node update --availability drain worker4
docker service create -d --name front --replicas 4 -p 8080:80 --constraint node.role==worker \
  --placement-pref spread=node.labels.zone nginx:1.27
lab wait 'front.running >= 4'
docker node update --availability active worker3
docker node update --availability active worker4
lab wait front responds
