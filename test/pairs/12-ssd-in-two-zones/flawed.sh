lab cluster --managers 3 --workers 5 --label manager1:zone=a --label manager2:zone=b --label manager3:zone=c --label worker1:zone=a --label worker2:zone=a --label worker3:zone=b --label worker4:zone=b --label worker5:zone=c
docker node update --label-add disk=ssd worker1
docker node update --label-add disk=ssd worker2
docker service create -q --name search --replicas 2 --constraint node.labels.disk==ssd --placement-pref spread=node.labels.zone search:1
