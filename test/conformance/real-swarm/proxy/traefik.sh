# Requests through Traefik during updates, a crash and a lost quorum. Each change comes right after a poll.
exec 2>&1
lab cluster --managers 2 --workers 2 >/dev/null
lab image traefik:v3.7
lab image app:1
lab image slow:1 --listens-after 16s
lab program edge --proxy traefik-3
docker network create -d overlay front >/dev/null
docker network create -d overlay back >/dev/null

create() { docker service create -d --endpoint-mode dnsrr "$@" >/dev/null; }
update() { docker service update -d "$@" >/dev/null; }
rule() { echo "traefik.http.routers.$1.rule=Host(\`$2.test\`)"; }
port() { echo "traefik.http.services.$1.loadbalancer.server.port=80"; }
site() { create --label "$(rule "$1" "$1")" --label "$(port "$1")" --constraint node.role==worker --name "$@" app:1; }
# Traefik gives up on a connection after 30 s.
status() { curl -s -o /dev/null -m "${2:-33}" -w '%{http_code}' -H "Host: $1.test" http://manager1/; }
await() { for _ in $(seq 400); do [ "$(status "$1" 1)" = 200 ] && return; sleep 0.3; done; echo "never: $1"; exit 1; }
after_poll() { update --label-add "$(rule tick "$1")" tick; await "$1"; }

# observe SITE SECONDS: one request a second.
observe() {
  local end=$(($(date +%s) + $2)) now
  while now=$(date +%s); [ "$now" -lt "$end" ]; do
    echo "$now $(status "$1")" >>"$1.log" &
    sleep 1
  done
  wait
}
report() {
  local failed; failed=$(grep -v ' 200$' "$1.log" | sort -n)
  [ -n "$failed" ] || { echo "$1, statuses: only 200"; return; }
  echo "$1, statuses:" $(cut -d' ' -f2 <<<"$failed" | sort -u)
  local last; last=$(tail -1 <<<"$failed")
  echo "$1, from the first failure to the last: $((${last% *} - ${failed%% *} + 1)) s"
}

create --name edge --network front --constraint node.hostname==manager1 --publish mode=host,published=80,target=80 \
  --mount type=bind,source=/var/run/docker.sock,target=/var/run/docker.sock \
  traefik:v3.7 --providers.swarm=true --entrypoints.web.address=:80 --global.checknewversion=false
stays=(--constraint node.hostname==worker1)
for name in tick stop-first slow-start lost-quorum; do site $name --network front "${stays[@]}"; done
site start-first --network front --update-order start-first "${stays[@]}"
site crash --network front --replicas 2
site other-network --network back "${stays[@]}"
create --name container-labels --network front "${stays[@]}" \
  --container-label "$(rule misplaced container-labels)" --container-label "$(port misplaced)" app:1
for name in tick stop-first slow-start lost-quorum start-first crash; do await $name; done

echo "labels on the container: $(status container-labels)"
# Whether the connection fails or times out depends on the machine's router.
echo "no shared network: $(status other-network 2 | sed -E 's/000|50[24]/no answer from the service/')"

after_poll updates
for name in stop-first start-first slow-start; do observe $name 50 & done
# On the rig, a look-up in the registry can take 5 s.
update --force stop-first &
update --force start-first &
update --no-resolve-image --image slow:1 --health-cmd 'wget -qO- 127.0.0.1' --health-interval 1s --health-retries 60 slow-start &
wait
for name in stop-first start-first slow-start; do report $name; done

after_poll crashes
observe crash 50 &
sleep 7
lab crash worker2 >/dev/null
wait
report crash

observe lost-quorum 60 &
lab crash manager2 >/dev/null
wait
report lost-quorum
