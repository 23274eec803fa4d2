# cause: The source directory of the bind mount exists only on worker1, so worker2 rejects every replacement task.
# expect: bind|mount|/srv/uploads|(directory|folder|path)[^.]*(exist|missing)|(lacks|missing)[^.]*(directory|folder|path)
# property: media.running >= 1 within 90s
# args: --fault-kinds crash --concurrent 1
set -e
lab cluster --managers 1 --workers 2
ssh worker1 mkdir -p /srv/uploads
docker node update --availability pause worker2
docker service create -d --name media --constraint node.role==worker \
  --mount type=bind,source=/srv/uploads,target=/uploads nginx:1.27
lab wait 'media.running >= 1'
docker node update --availability active worker2
