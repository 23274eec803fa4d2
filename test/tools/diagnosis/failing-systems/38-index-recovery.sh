# cause: A restarted search container replays its index and passes its health check only after 85 s.
# expect: health|readiness|replay
# property: search.running >= 3 within 80s
# args: --fault-kinds kill --concurrent 1
set -e
lab cluster --managers 3 --workers 3
lab image registry.example.com/search:8 --healthy-after 85s
docker service create -d --name search --replicas 3 \
  --health-cmd 'curl -f http://localhost:9200/' --health-interval 5s --health-start-period 4m \
  registry.example.com/search:8
lab wait 'search.running >= 3'
