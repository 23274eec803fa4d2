lab cluster --managers 1 --workers 1 --seed 7
docker service create --name web nginx
