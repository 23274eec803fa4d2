# Six sites behind Traefik, nginx and Caddy, each with other update settings.
. /lab/lib.sh
STACK=campus SITES='grades:80 library:80 tickets:80 video:80 forum:81 news:82'
lab cluster --managers 3 --workers 2 >/dev/null
push traefik:v3.7 traefik '{Entrypoint: ["traefik"]}'
push caddy:2.6 programs '{Cmd: ["caddy", "run", "--config", "/etc/caddy/Caddyfile", "--adapter", "caddyfile"]}'
push redis:8 programs '{Cmd: ["redis-server", "--protected-mode", "no"]}'
for image in acme/web:{1,2}; do push_app "$image"; done
for image in nginx:1.26{,.2}; do push_nginx "$image"; done
pull "$managers" traefik:v3.7 caddy:2.6
pull "$managers $workers" acme/web:1 nginx:1.26 redis:8
deploy
wait_until_up
sleep 16

observe deploy 60 - 'for service in grades tickets forum news; do update $service acme/web:2; done
  for service in library video; do update $service nginx:1.26.2; done'

lost=$(leader)
move_to "$lost" grades library tickets video forum news redis
sleep 22
wait_until_up
lose 'the leader' "$lost" 85
