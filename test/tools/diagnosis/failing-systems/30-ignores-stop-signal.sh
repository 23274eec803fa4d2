# cause: The old task ignores its stop signal and has a grace period of 2 minutes, so after a drain its replacement waits 60 s for it to stop.
# expect: grace|sigterm|stop signal|slow(ly)? (to )?stop|(old|previous|earlier) (task|container)[^.]*(stop|exit|end)|predecessor|still stopping|(takes?|took|needs?|waits?|waited) [^.]*to (stop|exit|shut)
# property: portal responds within 30s
# args: --fault-kinds drain --concurrent 1 --targets workers
set -e
lab cluster --managers 1 --workers 3
lab image registry.example.com/portal:1 --stop ignores
docker service create -d --name portal --constraint node.role==worker --stop-grace-period 2m -p 8080:80 \
  registry.example.com/portal:1
lab wait 'portal.running >= 1'
lab wait portal responds
