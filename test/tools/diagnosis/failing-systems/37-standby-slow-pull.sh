# cause: The standby machine worker2 has a slow connection to the registry, and needs 3 minutes to pull the image.
# expect: pull|download|not cached|fetch|(link|connection) to the registry
# property: till.running >= 1 within 100s
# args: --fault-kinds crash --concurrent 1
set -e
lab cluster --managers 1 --workers 2
lab image registry.example.com/till:5 --on worker2 --pull 3m
docker node update --availability pause worker2
docker service create -d --name till --constraint node.role==worker registry.example.com/till:5
lab wait 'till.running >= 1'
docker node update --availability active worker2
