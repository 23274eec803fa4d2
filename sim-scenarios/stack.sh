# The lifecycle of a stack: deploy from a file, inspect, update and remove.
set -e

cat > shop.yml <<YAML
services:
  front:
    image: nginx:1.27
    ports:
      - "8080:80"
    networks: [inside]
    configs:
      - source: greeting
        target: /etc/greeting
    deploy:
      replicas: 3
      update_config:
        parallelism: 1
        delay: 5s
  db:
    image: postgres:16
    environment: { POSTGRES_PASSWORD: secret }
    networks: [inside]
    deploy:
      placement:
        constraints: [node.role == worker]
networks:
  inside:
    driver: overlay
configs:
  greeting:
    file: ./greeting.txt
YAML
echo 'good morning' > greeting.txt

lab say 'A stack file creates two services, a network and a config.'
docker stack deploy -d -c shop.yml shop
lab wait converged
docker stack ls
docker stack services shop
docker stack ps shop
docker network ls --filter name=shop_inside
lab expect tasks shop_front 3
lab expect tasks shop_db 1

lab say 'The front service is reachable through a machine whether or not it runs a task there.'
for node in manager1 worker1 worker2 worker3; do
  printf "$node:8080 is answered by "
  curl -s $node:8080
done
lab expect shop_front responds

lab say 'Redeploying with another image updates front to nginx:1.28.'
sed 's/nginx:1.27/nginx:1.28/' shop.yml > shop2.yml
docker stack deploy -d -c shop2.yml shop
lab wait update shop_front completed
docker stack ps shop --filter desired-state=running --format '{{.Name}} {{.Image}}'
lab expect image shop_front nginx:1.28

lab say 'The flag --prune removes the services that are not in the file: here db. front loses its port, which the file no longer has.'
cat > less.yml <<YAML
services:
  front:
    image: nginx:1.28
    networks: [inside]
    deploy:
      replicas: 3
networks:
  inside:
YAML
docker stack deploy -d --prune -c less.yml shop
test "$(docker stack services shop --format '{{.Name}}')" = shop_front
lab wait update shop_front completed
docker stack services shop

lab say 'Removing the stack removes all its objects.'
docker stack rm shop
sleep 20
test -z "$(docker service ls -q)$(docker config ls -q)$(docker network ls -q --filter name=shop_inside)"
