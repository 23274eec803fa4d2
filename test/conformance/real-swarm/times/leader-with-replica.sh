# faults: crash leader
# measure: web.running >= 1
# column: container_starts_ms
# known difference: the median is 0.7 s longer here, for an unknown reason
lab cluster --managers 3 --workers 0
for n in manager1 manager2 manager3; do docker -c $n pull -q app:1 >/dev/null; done
for n in manager2 manager3; do docker node update --availability pause $n >/dev/null; done
docker service create -q --name web app:1 >/dev/null
for n in manager2 manager3; do docker node update --availability active $n >/dev/null; done
