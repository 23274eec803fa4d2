# nginx with a resolver and with a static upstream, and Caddy with a Caddyfile.
. /lab/lib.sh
STACK=store SITES='cart:80 manual:80 blog:81'
lab cluster --managers 3 --workers 2 >/dev/null
push caddy:2.6 programs '{Cmd: ["caddy", "run", "--config", "/etc/caddy/Caddyfile", "--adapter", "caddyfile"]}'
push redis:8 programs '{Cmd: ["redis-server", "--protected-mode", "no"]}'
for image in acme/web:{1,2}; do push_app "$image"; done
push_nginx nginx:1.26
pull "$managers $workers" acme/web:1 nginx:1.26 caddy:2.6 redis:8
deploy
wait_until_up

observe deploy 40 - 'for service in cart manual blog; do update $service acme/web:2; done'

lost=$(leader)
move_to "$lost" cart redis manual blog
sleep 8
for machine in $managers; do
  docker -c "$machine" exec "$(docker -c "$machine" ps -qf name=store_nginx)" nginx -s reload &>/dev/null
done
wait_until_up
lose 'the leader' "$lost" 90
