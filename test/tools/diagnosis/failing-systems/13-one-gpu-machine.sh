# cause: The inference service reserves a GPU, and only worker1 has one.
# expect: gpu|generic|resource|reserv|only (on )?worker1
# property: inference.running >= 1 within 90s
# args: --fault-kinds crash --concurrent 1 --targets workers
set -e
lab cluster --managers 1 --workers 3 --generic worker1=gpu=1
lab image registry.example.com/inference:1 --listens-after 45s
docker service create -d --name inference --generic-resource gpu=1 \
  --health-cmd 'curl -f http://localhost/' --health-interval 5s --health-start-period 2m \
  registry.example.com/inference:1
lab wait 'inference.running >= 1'
