# docker kill and docker stop on a task's container. The swarm sees how a container exited, not who stopped it. The
# exit code and the restart condition decide whether it is replaced.
set -e

# docker ps lists only local containers, so every service here runs on this machine.
start() { docker service create -d --constraint node.hostname==manager1 "$@"; }
container() { docker ps -q --filter "name=$1"; }
tasks() { docker service ps "$@" --format '{{.Name}}: {{.CurrentState}} {{.Error}}'; }
last() { docker service ps "$1" --filter desired-state=shutdown --format '{{.CurrentState}} {{.Error}}' | head -n 1; }
replicas() { docker service ls --filter "name=$1" --format '{{.Replicas}}'; }

lab say 'web restarts after any exit, and polite only after a failure.'
start --name web nginx
start --name polite --restart-condition on-failure nginx
lab wait converged web
lab wait converged polite
docker service inspect web polite --format '{{.Spec.Name}} restarts on: {{.Spec.TaskTemplate.RestartPolicy.Condition}}'
lab expect tasks web 1
lab expect tasks polite 1

lab say 'After docker kill, both services get a new task and container within seconds.'
for service in web polite; do
  before="$(container $service)"
  docker kill "$before"
  lab wait 10s
  after="$(container $service)"
  test -n "$after" -a "$after" != "$before"
  tasks $service
  last $service | grep -q '^Failed .*non-zero exit (137)'
  lab expect tasks $service 1
done

lab say 'After docker stop, both programs exit with 0, and their tasks are Complete. web restarts on any exit. polite restarts only on failure, so it stays down.'
docker stop "$(container web)" "$(container polite)"
lab wait 1h
tasks web polite
last web | grep -q '^Complete'
test "$(replicas web)" = 1/1
test "$(replicas polite)" = 0/1
docker service ps polite --format '{{.CurrentState}}' | head -n 1 | grep -q '^Complete'
lab expect tasks polite 0 --message 'with on-failure, a container that was stopped manually is not replaced'

lab say 'A forced update starts polite again.'
docker service update -d --force polite
lab wait converged polite
tasks polite
lab expect tasks polite 1

lab say 'A program that ignores SIGTERM is killed (exit 137) by docker stop. That is a failure, so the task is replaced.'
lab image deaf:1 --stop ignores
start --name deaf --restart-condition on-failure --stop-grace-period 5s deaf:1
lab wait converged deaf
docker stop "$(container deaf)"
lab wait 10s
tasks deaf
last deaf | grep -q '^Failed .*non-zero exit (137)'
lab expect tasks deaf 1 --message 'docker stop on a program that ignores SIGTERM results in a new container'

lab say 'docker rm -f removes the container and its logs. The task stays in the history of the service.'
lab image talks:1 --log 'last words'
start --name talks talks:1
lab wait converged talks
gone="$(container talks)"
test "$(docker logs "$gone")" = 'last words'
docker rm -f "$gone"
lab wait 10s
if docker logs "$gone"; then exit 1; fi
tasks talks
test "$(docker service logs talks | grep -c 'last words')" -eq 1
test "$(docker service ps talks -q | wc -l)" -eq 2
lab expect tasks talks 1
