lab cluster --managers 3 --workers 5 --label manager1:rack=r1 --label manager2:rack=r2 --label manager3:rack=r3 --label worker1:rack=r1 --label worker2:rack=r2 --label worker3:rack=r3 --label worker4:rack=r1 --label worker5:rack=r2
docker node promote worker1 worker4
lab wait 'managers 5'
docker service create -q --name web --replicas 3 --placement-pref spread=node.labels.rack nginx:1.27
