#!/usr/bin/env bash
# A deployment script that waits for its services to converge, with a timeout, and prints the task errors if they do
# not.
set -euo pipefail

STACK=${1:-shop}
TIMEOUT=${TIMEOUT:-120}
export TAG=${TAG:-1.27}

work="$(mktemp -d)"
trap 'rm -rf "$work"' EXIT

cat > "$work/stack.yml" <<'YAML'
services:
  front:
    image: nginx:${TAG:?name a tag}
    ports: ["8080:80"]
    deploy:
      replicas: 3
      update_config: { order: start-first, failure_action: rollback }
  cache:
    image: redis:7
YAML

# A service has converged when all its tasks run and no update is in progress.
converged() {
  local service=$1 replicas state
  replicas=$(docker service ls --filter "name=$service" --format '{{.Replicas}}')
  state=$(docker service inspect "$service" --format '{{if .UpdateStatus}}{{.UpdateStatus.State}}{{end}}')
  [[ ${replicas%/*} == "${replicas#*/}" && $state != updating && $state != rollback_started ]]
}

await() {
  local service begun=$SECONDS
  for service in $(docker stack services "$STACK" --format '{{.Name}}'); do
    until converged "$service"; do
      if ((SECONDS - begun > TIMEOUT)); then
        echo "$service has not converged in ${TIMEOUT}s:" >&2
        docker service ps "$service" --no-trunc --format '{{.Name}} {{.CurrentState}} {{.Error}}' | head -n 3 >&2
        return 1
      fi
      sleep 2
    done
    echo "$service: $(docker service ls --filter "name=$service" --format '{{.Replicas}} {{.Image}}') $(docker service inspect "$service" --format '{{with .UpdateStatus}}{{.Message}}{{end}}')"
  done
}

lab say 'The script deploys a stack, and waits until all its tasks run.'
docker stack deploy -d -c "$work/stack.yml" "$STACK"
await
curl -fsS --max-time 5 localhost:8080
lab expect converged

lab say 'The next version is nginx:1.28, and the script waits until the update is complete.'
TAG=1.28 docker stack deploy -d -c "$work/stack.yml" "$STACK" && await
lab expect image "${STACK}_front" nginx:1.28

lab say 'The version after it crashes, and the service rolls back to the last working version.'
lab image nginx:broken --exit 1 --after 1s
TAG=broken docker stack deploy -d -c "$work/stack.yml" "$STACK"
await
docker service ps "${STACK}_front" --format '{{.Image}} {{.CurrentState}} {{.Error}}' | grep Failed
image=$(docker service inspect "${STACK}_front" --format '{{.Spec.TaskTemplate.ContainerSpec.Image}}')
[[ $image == nginx:1.28* ]]
lab expect update "${STACK}_front" rollback_completed
