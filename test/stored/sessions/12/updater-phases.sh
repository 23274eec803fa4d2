# Release 0.9.0 ran this script to save updater-phases.json.gz. Each update is in another phase.
lab cluster --managers 1 --workers 1
lab image app:slow --healthy-after 30s
lab image app:stubborn --stop ignores
lab image app:late --exit 1 --after 20s
create() { docker service create -d --name "$@"; }
create delaying --replicas 2 --update-delay 30s app:1
create starting --replicas 2 --update-order start-first app:1
create stopping --stop-grace-period 30s app:stubborn
create monitored --update-monitor 40s --update-failure-action rollback app:1
create unmonitored --replicas 2 --update-delay 30s --update-monitor 5s app:1
lab wait converged
docker service update -d --image app:2 delaying
docker service update -d --image app:slow starting
docker service update -d --image app:2 stopping
docker service update -d --image app:late monitored
docker service update -d --image app:late unmonitored
lab wait 10s
lab save updater-phases.json
