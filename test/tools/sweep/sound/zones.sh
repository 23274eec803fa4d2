# A replicated and a global service in three zones.
lab cluster --managers 3 --workers 3 --label manager1:zone=a,manager2:zone=b,manager3:zone=c,worker1:zone=a,worker2:zone=b,worker3:zone=c
docker service create -q --name web --replicas 3 --placement-pref spread=node.labels.zone nginx
docker service create -q --name agent --mode global nginx
