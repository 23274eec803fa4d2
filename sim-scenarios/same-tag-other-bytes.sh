# A service pins its image by digest, so pushing the same tag again does not change a running service.
set -e

digest() { docker service inspect app --format '{{.Spec.TaskTemplate.ContainerSpec.Image}}'; }
running() { docker service ps app --filter desired-state=running --no-trunc --format '{{.Image}}' | sort -u; }

# Counts the running tasks by the line that their build logs.
show() {
  for task in $(docker service ps "$1" -q --filter desired-state=running); do docker service logs --raw "$task"; done | sort | uniq -c >&2
}

lab say 'A new service stores the digest that its tag points to.'
lab image shop/app:latest --content 'the first build' --log 'running the first build'
docker service create -d --name app --replicas 3 shop/app:latest
lab wait converged app
first="$(digest)"
echo "$first"
show app
case "$first" in shop/app:latest@sha256:*) ;; *) exit 1 ;; esac

lab say 'A new build is pushed under the same tag. Swarm does not watch tags, so hours later nothing has changed.'
lab image shop/app:latest --content 'the second build' --log 'running the second build'
lab wait 2h
show app
test "$(running)" = "$first"

lab say 'Three more tasks also start the first build, because the service spec holds its digest.'
docker service scale -d app=6
lab wait converged app
show app
test "$(running)" = "$first"

lab say 'Even a forced update restarts everything with the first build.'
docker service update -d --force app
lab wait update app completed
test "$(digest)" = "$first"
show app
test "$(running)" = "$first"

lab say 'Passing --image resolves the tag again, so the tasks run the second build.'
docker service update -d --image shop/app:latest app
lab wait update app completed
second="$(digest)"
test "$second" != "$first"
echo "$second"
show app
test "$(running)" = "$second"
lab expect tasks app 6 --message 'six tasks run the second build after the update with --image'

lab say 'A rollback restores the first digest, which the registry still has.'
docker service rollback -d app
lab wait update app rollback_completed
show app
test "$(running)" = "$first"

lab say --subject 'service tool' 'Without a digest, each task runs whatever the tag pointed to when its node pulled it: one tag, two builds.'
lab image shop/tool:latest --content one --log 'running build one'
docker service create -d --name tool --no-resolve-image --replicas-max-per-node 1 shop/tool:latest
lab wait converged tool
lab image shop/tool:latest --content two --log 'running build two'
docker service scale -d tool=6
lab wait converged tool
builds() {
  for node in $(docker service ps tool --filter desired-state=running --format '{{.Node}}'); do
    docker --context "$node" images -q shop/tool:latest
  done | sort -u | wc -l
}
show tool
test "$(builds)" -eq 2

lab say --subject 'service tool' 'A forced update replaces every task, and each node pulls the tag again.'
docker service update -d --no-resolve-image --force tool
lab wait update tool completed
show tool
test "$(builds)" -eq 1
