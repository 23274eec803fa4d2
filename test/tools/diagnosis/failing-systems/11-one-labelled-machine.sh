# cause: Only worker2 has the label that the placement constraint of metrics requires.
# expect: constraint|(^|[^e])placement|pinned|pins|tied to|bound to|restricted to|label|only (on )?worker2
# property: metrics.running >= 1 within 90s
# args: --fault-kinds crash --concurrent 1 --targets workers
set -e
lab cluster --managers 3 --workers 4
docker node update --label-add disk=ssd worker2
lab image registry.example.com/metrics:2 --listens-after 55s
docker service create -d --name metrics --constraint node.labels.disk==ssd \
  --health-cmd 'curl -f http://localhost/' --health-interval 5s --health-start-period 2m \
  registry.example.com/metrics:2
lab wait 'metrics.running >= 1'
