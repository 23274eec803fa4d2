# The leader cannot reach a joining manager, so the join times out. What remains in the list of nodes?
. /lab/lib.sh
lab cluster --managers 2 --workers 0 --fresh >/dev/null
docker swarm init --advertise-addr eth0 >/dev/null
lab close-port manager2 2377/tcp
docker -c manager2 swarm join --token "$(docker swarm join-token -q manager)" 192.168.99.100:2377 2>/dev/null; echo "[exit $?]"
sleep 2; members manager1
sleep 25; members manager1
