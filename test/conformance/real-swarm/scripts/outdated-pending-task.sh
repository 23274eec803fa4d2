# A task is pending when its service is updated without a new task spec. Then a node becomes eligible.
. /lab/lib.sh
lab cluster --managers 1 --workers 1 >/dev/null
lab image web:1
detached --name kept --constraint node.labels.ssd==yes web:1
detached --name outdated --constraint node.labels.ssd==yes web:1
sleep 5
update --label-add team=shop outdated; sleep 5
say a pass of the scheduler finds no node
docker node update --label-add zone=a worker1 >/dev/null; sleep 5
tasks outdated
say the node becomes eligible
docker node update --label-add ssd=yes worker1 >/dev/null; sleep 20
services; tasks outdated
say forced
update --force outdated; sleep 20
services
