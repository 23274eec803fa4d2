# Traefik with a settings file, forward authentication and a health check of its own, and a pinned database.
. /lab/lib.sh
STACK=portal SITES='auth:80 admin:80 wiki:80 orders:80'
lab cluster --managers 3 --workers 2 >/dev/null
push traefik:v3.7 traefik '{Entrypoint: ["traefik"]}'
push postgres:17 programs '{Cmd: ["/start-postgres"], Env: ["PGDATA=/var/lib/postgresql/data"], StopSignal: "SIGINT"}'
for image in acme/{web,auth}:{1,2}; do push_app "$image"; done
for image in nginx:1.26{,.2}; do push_nginx "$image"; done
pull "$managers" traefik:v3.7
pull "$managers $workers" acme/{web,auth}:1 nginx:1.26 postgres:17
deploy
wait_until_up
sleep 12

observe deploy 75 - 'update auth acme/auth:2; update admin acme/web:2; update wiki nginx:1.26.2; update orders acme/web:2'

lost=$(leader)
move_to "$lost" auth admin wiki
sleep 12
wait_until_up
SITES='auth:80 admin:80 wiki:80' lose 'the leader' "$lost" 85
managers=${managers/$lost/}
SITES=orders:80
wait_until_up
lose 'machine of db' worker1 50
