# An external load balancer in front of the routing mesh. One machine is drained and another crashes, and few
# requests fail.
set -e

lab say 'web has a task on each worker, and publishes port 8080 on every node.'
lab image web:1 --response-time 5ms
docker service create -d --name web --replicas 3 -p 8080:80 --constraint node.role==worker web:1
lab wait converged web
docker service ps web --format '{{.Name}} on {{.Node}}'
printf 'manager1:8080 is answered by '
curl -s manager1:8080
lab expect web responds

lab say 'A load balancer spreads the requests over the three workers.'
lab balancer front worker1:8080 worker2:8080 worker3:8080
sleep 10
curl -s front

lab load front:80 --rate 50 --for 10s --max-failed 0
lab expect web responds via front

lab say 'worker1 is drained. Its task moves, but the node still forwards requests, so none fails.'
docker node update --availability drain worker1
lab load front:80 --rate 50 --for 10s --max-failed 0
printf 'worker1:8080 is answered by '
curl -s worker1:8080
docker service ps web --format '{{.Name}} on {{.Node}}: {{.DesiredState}}'
lab expect tasks web 0 worker1

lab say 'worker2 loses power. Some requests of the first 30 s fail, and the balancer marks it down. In the next 10 s, none fails.'
lab crash worker2
lab load front:80 --rate 50 --for 30s
lab load front:80 --rate 50 --for 10s --max-failed 0
lab expect web responds via front
