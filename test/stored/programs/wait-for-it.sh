#!/usr/bin/env bash
# A deployment that waits until its services have converged, with a time limit, and says what went wrong when they have not.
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

# A service has converged when all its tasks run and no update is under way.
converged() {
  local service=$1 replicas state
  replicas=$(docker service ls --filter "name=$service" --format '{{.Replicas}}')
  state=$(docker service inspect "$service" --format '{{if .UpdateStatus}}{{.UpdateStatus.State}}{{end}}')
  [[ ${replicas%/*} == "${replicas#*/}" && $state != updating ]]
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
    echo "$service: $(docker service ls --filter "name=$service" --format '{{.Replicas}}')"
  done
}

docker stack deploy -c "$work/stack.yml" "$STACK"
await
curl -fsS --max-time 5 localhost:8080

# The next version starts, and the one after it does not: the stack stays at the last that did.
TAG=1.28 docker stack deploy -c "$work/stack.yml" "$STACK" && await
lab image nginx:broken --exit 1 --after 1s
TAG=broken docker stack deploy -c "$work/stack.yml" "$STACK"
await
image=$(docker service inspect "${STACK}_front" --format '{{.Spec.TaskTemplate.ContainerSpec.Image}}')
[[ $image == nginx:1.28* ]]
