# Builds a swarm manually: init, join with tokens, labels, drain, leave and node removal.
set -e

lab cluster --managers 3 --workers 3 --fresh

lab say 'The first machine starts a swarm, and prints the token with which others join.'
docker swarm init --advertise-addr 192.168.99.100
docker swarm join-token worker
lab expect leader manager1

lab say 'Two more managers and three workers join.'
worker_token=$(docker swarm join-token -q worker)
manager_token=$(docker swarm join-token -q manager)
for node in manager2 manager3; do
  ssh $node docker swarm join --token $manager_token 192.168.99.100:2377
done
for node in worker1 worker2 worker3; do
  ssh $node docker swarm join --token $worker_token 192.168.99.100:2377
done
lab wait 5s
docker node ls
test "$(docker node ls -q | wc -l)" -eq 6
lab expect managers 3

lab say 'worker1 gets labels, by which it can be found.'
docker node update --label-add foo --label-add bar=baz worker1
docker node inspect worker1 --format '{{.Spec.Labels}}'
docker node ls --filter node.label=bar=baz
test "$(docker node ls --filter node.label=bar=baz --format '{{.Hostname}}')" = worker1

lab say 'web gets six tasks, one on each node.'
docker service create -d --name web --replicas 6 nginx
lab wait converged web
docker service ps web --format '{{.Name}} on {{.Node}}'
for node in $(docker node ls --format '{{.Hostname}}'); do lab expect tasks web 1 $node; done

lab say 'worker2 is drained, so its task is replaced on another node.'
docker node update --availability drain worker2
lab wait converged web
docker service ps web --format '{{.Name}} on {{.Node}}: {{.DesiredState}}'
lab expect tasks web 0 worker2
lab expect tasks web 6

lab say 'A node that has left stays in the list as Down until it is removed.'
ssh worker3 docker swarm leave --force
lab wait node worker3 down
docker node ls
docker node rm worker3
docker node ls --format '{{.Hostname}} {{.Status}}'
lab wait converged web
lab expect tasks web 6 --message 'six tasks of web run'
test "$(docker node ls -q | wc -l)" -eq 5
