# faults: daemon-restart worker1
# measure: web.running >= 1
# column: outage_ms
# spread: an engine takes 1 to 3 s to start here, and always about 1.5 s on the idle rig
lab cluster --managers 1 --workers 1
docker service create -q --name web --constraint node.role==worker app:1 >/dev/null
