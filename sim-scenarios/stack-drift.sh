# A stack is a set of labeled objects that the client updates one by one. Redeploying it does not make the swarm
# match the file exactly.
set -e

cat > shop.yml <<YAML
services:
  front:
    image: nginx:1.27
    networks: [inside]
    configs:
      - source: greeting
        target: /etc/greeting
    deploy:
      replicas: 2
  cache:
    image: redis:7
    networks: [inside]
networks:
  inside:
configs:
  greeting:
    file: ./greeting.txt
YAML
echo 'good morning' > greeting.txt
services() { docker stack services shop --format '{{.Name}} {{.Replicas}} {{.Image}}'; }

lab say 'A stack file creates two services, a network and a config.'
docker stack deploy -d -c shop.yml shop
lab wait converged
lab expect tasks shop_front 2
lab expect tasks shop_cache 1

lab say 'The service is scaled manually. The next deployment reverts that, because the file sets two replicas.'
docker service scale -d shop_front=5
lab wait converged
services
lab expect tasks shop_front 5
docker stack deploy -d -c shop.yml shop
lab wait converged
services
lab expect tasks shop_front 2 --message 'redeploying reverts manual scaling'

lab say 'cache is deleted from the file, but stays in the swarm. Only a second deployment, with --prune, removes it.'
awk '/^  cache:/ { skip = 1; next } /^  [a-z]/ || /^[a-z]/ { skip = 0 } !skip' shop.yml > less.yml
if grep -q cache less.yml; then exit 1; fi
docker stack deploy -d -c less.yml shop
lab wait converged
services
lab expect tasks shop_cache 1 --message 'a service that was deleted from the file keeps running'
docker stack deploy -d --prune -c less.yml shop
lab wait 5s
services
test "$(docker stack services shop --format '{{.Name}}')" = shop_front

lab say 'Configs are immutable. New content under the old name is rejected, and the service does not get its new image, nginx:1.28.'
echo 'good evening' > greeting.txt
sed 's/nginx:1.27/nginx:1.28/' less.yml > evening.yml
if docker stack deploy -d -c evening.yml shop 2> refusal.txt; then exit 1; fi
grep 'only updates to Labels are allowed' refusal.txt
services
docker service inspect shop_front --format '{{.Spec.TaskTemplate.ContainerSpec.Image}}' | grep -q 'nginx:1.27'
lab expect image shop_front nginx:1.27

lab say 'With a new name for the config, the update goes through. The old config stays until it is removed.'
sed 's/^  greeting:/  greeting2:/; s/source: greeting/source: greeting2/' evening.yml > renamed.yml
docker stack deploy -d -c renamed.yml shop
lab wait update shop_front completed
services
docker config ls
test "$(docker config ls --format '{{.Name}}' | grep -c shop_greeting)" -eq 2
docker config rm shop_greeting

lab say 'Redeploying an unchanged file replaces no task.'
before="$(docker service ps shop_front -q | sort)"
docker stack deploy -d -c renamed.yml shop
lab wait 30s
after="$(docker service ps shop_front -q | sort)"
echo 'tasks before:' $before
echo 'tasks after: ' $after
test "$after" = "$before"
lab expect converged shop_front --message 'redeploying the same file replaces no task'
