# cause: The image was built on worker1 and never pushed, so no other machine can pull it.
# expect: no such image|push|registry|(cannot|can't|could not|fails? to|failed to|unable to) pull|image[^.]*(missing|only on|not found|not exist)|(lacks|missing|not have|only worker1 has)[^.]*image
# property: invoices.running >= 1 within 1m
# args: --fault-kinds crash --concurrent 1
set -e
lab cluster --managers 1 --workers 2
mkdir -p invoices
printf 'FROM nginx:1.27\nENV RELEASE=1\n' > invoices/Dockerfile
docker --context worker1 build -t acme/invoices:1 invoices
docker node update --availability pause worker2
docker service create -d --name invoices --no-resolve-image --constraint node.role==worker acme/invoices:1
lab wait 'invoices.running >= 1'
docker node update --availability active worker2
