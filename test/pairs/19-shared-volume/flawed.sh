lab cluster --managers 3 --workers 3
docker service create -q --name files --replicas 1 --constraint node.role==worker \
  --mount type=volume,source=uploads,target=/data files:1
