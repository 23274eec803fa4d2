# The machine of an update's starting task is cut off until it is marked as down. Does the update still complete?
lab cluster --managers 1 --workers 2
for tag in 1 2; do lab image acme/api:$tag --listens-after 7s --stop 3s; done
docker service create -q --name api --constraint node.role==worker --update-order start-first --update-failure-action rollback --update-monitor 15s \
  --health-cmd 'wget -q -O /dev/null http://127.0.0.1/' --health-interval 10s --health-start-period 30s acme/api:1 >/dev/null
docker service update -d --image acme/api:2 api >/dev/null; sleep 3
lab isolate "$(docker service ps api --format '{{.Image}} {{.Node}}' | grep api:2 | cut -d' ' -f2)"; sleep 25; lab heal; sleep 45
docker service inspect api -f '{{.UpdateStatus.State}}'
