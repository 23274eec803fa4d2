# All managers restart with autolock on. The first unlock waits for a quorum, which the second brings.
. /lab/lib.sh
lab cluster --managers 3 --workers 0 >/dev/null
docker swarm update --autolock >/dev/null; key=$(docker swarm unlock-key -q); sleep 10
for n in 1 2 3; do ssh manager$n systemctl stop docker; done
for n in 1 2 3; do ssh manager$n systemctl start docker; done; sleep 5
say the first
echo "$key" | timeout 40 docker swarm unlock; echo "[exit $?]"
say the second
echo "$key" | timeout 90 docker --context manager2 swarm unlock; echo "[exit $?]"
say the third
echo "$key" | timeout 90 docker --context manager3 swarm unlock; echo "[exit $?]"
sleep 30; nodes
