# A manager loses power just after its demotion, and returns with its old certificate.
. /lab/lib.sh
lab cluster --managers 3 --workers 0 >/dev/null
docker node demote manager3; sleep 1.5; lab crash manager3; sleep 10; lab restart manager3; sleep 30
nodes; docker -c manager3 info --format '{{.Swarm.LocalNodeState}} manager={{.Swarm.ControlAvailable}}'
