# cause: The large image is cached only where the task ran, and the machine of the replacement needs 150 s to pull it.
# expect: pull|download|not cached|large image|fetch
# property: ocr.running >= 1 within 2m
# args: --fault-kinds crash --concurrent 1
set -e
lab cluster --managers 1 --workers 3
lab image registry.example.com/ocr:3 --pull 150s --listens-after 10s
docker service create -d --name ocr --constraint node.role==worker \
  --health-cmd 'curl -f http://localhost/' --health-interval 5s --health-start-period 1m \
  registry.example.com/ocr:3
lab wait 'ocr.running >= 1'
