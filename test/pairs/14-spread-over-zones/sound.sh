lab cluster --managers 3 --workers 5 --label manager1:zone=a --label manager2:zone=b --label manager3:zone=c --label worker1:zone=a --label worker2:zone=a --label worker3:zone=a --label worker4:zone=b --label worker5:zone=b
lab image checkout:1 --healthy-after 60s
docker service create -q --name checkout --replicas 2 --constraint node.role==worker --placement-pref spread=node.labels.zone checkout:1
