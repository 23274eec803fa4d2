lab cluster --managers 3 --workers 5
for node in manager1 worker1 worker2; do docker node update --label-add zone=a "$node"; done
for node in manager2 worker3 worker4; do docker node update --label-add zone=b "$node"; done
for node in manager3 worker5; do docker node update --label-add zone=c "$node"; done
docker service create -q --name api --replicas 4 --replicas-max-per-node 2 --constraint node.role==worker --placement-pref spread=node.labels.zone api:1
