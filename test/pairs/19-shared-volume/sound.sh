lab cluster --managers 3 --workers 3
docker service create -q --name files --replicas 1 --constraint node.role==worker \
  --mount type=volume,source=uploads,target=/data,volume-driver=local,volume-opt=type=nfs,volume-opt=device=:/exports/uploads,volume-opt=o=addr=nfs.example files:1
