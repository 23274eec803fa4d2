# The lifecycle of a service: create, inspect, scale, update, roll back, change ports and remove.
set -e

show() { docker service ls --filter name=web --format '{{.Image}}'; docker service inspect -f '{{.UpdateStatus.Message}}' web; }

lab say 'Four services are created, with a config and a network.'
lab image myregistry/web:1 --log 'listening on :80'
lab image myregistry/web:2 --log 'listening on :80, better than ever'

echo 'good morning' | docker config create greeting -
docker network create -d overlay backend

docker service create -q --name web --replicas 2 -p 80:80 --network backend --config greeting myregistry/web:1
docker service create -d --name agent --mode global redis:7
docker service create -d --name frugal --reserve-memory 256M --reserve-cpu 0.5 --constraint node.role==worker nginx
docker service create -d --name data --mount type=volume,source=db,target=/var/lib/db -e POSTGRES_PASSWORD=secret postgres:16
lab wait converged
docker service ls
test "$(docker service ls -q | wc -l)" -eq 4

lab say --subject 'service web' 'web is inspected and scaled, and its logs are read.'
docker service ps web
docker service inspect --pretty web
docker service scale -d web=4
lab wait converged web
lab expect tasks web 4
docker service logs --tail 100 web

lab say --subject 'update web' 'An update replaces two tasks, waits at least ten seconds, and then replaces the other two.'
docker service update -d --image myregistry/web:2 --update-parallelism 2 --update-delay 10s web
lab wait update web completed
docker service ps web
lab expect image web myregistry/web:2

lab say --subject 'update web' 'An image that exits after a second: the update fails and rolls back automatically.'
lab image myregistry/web:3 --exit 1 --after 1s
docker service update -d --image myregistry/web:3 \
  --update-failure-action rollback --rollback-parallelism 2 --rollback-monitor 5s \
  --rollback-max-failure-ratio 0.2 --rollback-delay 1s web
lab wait update web rollback_completed
docker service ps web --format '{{.Name}} {{.Image}}: {{.CurrentState}} {{.Error}}' | grep -v Shutdown
show
lab expect image web myregistry/web:2

lab say --subject 'update web' 'An update to web:1 completes, and is rolled back to web:2 by hand.'
docker service update -d --image myregistry/web:1 --update-failure-action continue web
lab wait update web completed
show
docker service rollback -d web
lab wait update web rollback_completed
show
lab expect image web myregistry/web:2

lab say --subject 'update web' 'A second port is added. Then --publish-rm removes both, because they lead to port 80.'
docker service update -d --publish-add published=8080,target=80 web
lab wait update web completed
docker service ls --filter name=web
docker service update -d --publish-rm 80 web
lab wait update web completed
docker service ls --filter name=web
test -z "$(docker service ls --filter name=web --format '{{.Ports}}')"

lab say 'The services, the config and the network are removed. No container is left.'
docker service rm web agent frugal data
sleep 20
test -z "$(docker service ls -q)"
left=$(for node in $(docker node ls --format '{{.Hostname}}'); do ssh $node docker ps -q; done | wc -l)
echo "containers on all nodes: $left"
test "$left" -eq 0
docker config rm greeting
docker network rm backend
