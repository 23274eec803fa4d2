# cause: A new search task passes its health check only after 60 s of warm-up, which uses most of the limit.
# expect: health|slow(ly)? (to )?start|start(s|ed)? slowly|start-?up|warm.?up|(become|becomes|became|be|get) ready
# property: search.running >= 3 within 70s
# args: --fault-kinds crash --concurrent 1 --targets workers
set -e
lab cluster --managers 3 --workers 4
lab image registry.example.com/search:8 --healthy-after 60s
docker service create -d --name search --replicas 3 --constraint node.role==worker \
  --health-cmd 'curl -f http://localhost/ready' --health-interval 5s --health-start-period 2m \
  registry.example.com/search:8
lab wait 'search.running >= 3'
