# cause: The machine that takes over does not have the large image, and needs 2 minutes to pull it.
# expect: pull|download|fetch|large image|image is (large|big)|not cached
# property: reports.running >= 1 within 70s
# args: --fault-kinds crash --concurrent 1 --targets workers
set -e
lab cluster --managers 3 --workers 3
lab image registry.example.com/reports:4 --pull 2m
docker service create -d --name reports --constraint node.role==worker registry.example.com/reports:4
lab wait 'reports.running >= 1'
