# cause: The dispatcher heartbeat period is 45 s, so the managers need more than 90 s to mark a lost machine down.
# expect: heartbeat|dispatcher|(not|n't|yet to) (yet )?(notice|detect|mark)|(slow|long|late)[^.]* to (notice|detect|mark)|failure detection
# property: queue.running >= 1 within 80s
# args: --fault-kinds crash --concurrent 1
set -e
lab cluster --managers 1 --workers 3
docker swarm update --dispatcher-heartbeat 45s
lab image registry.example.com/queue:3 --listens-after 20s
docker service create -d --name queue --constraint node.role==worker \
  --health-cmd 'curl -f http://localhost/' --health-interval 5s --health-start-period 1m \
  registry.example.com/queue:3
lab wait 'queue.running >= 1'
sleep 60
