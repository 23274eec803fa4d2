# cause: The service reserves a GPU, and worker1 is the only machine that has one.
# expect: gpu|generic|insufficient resources|reserv|only (on )?worker1
# property: inference.running >= 1 within 150s
# args: --fault-kinds crash --concurrent 1
set -e
lab cluster --managers 1 --workers 3 --generic worker1=gpu=1
lab image registry.example.com/inference:2 --listens-after 75s
docker service create -d --name inference --generic-resource gpu=1 \
  --health-cmd 'curl -f http://localhost/' --health-interval 5s --health-start-period 3m \
  registry.example.com/inference:2
lab wait 'inference.running >= 1'
