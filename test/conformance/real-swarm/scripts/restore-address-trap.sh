# A manager that is restored on a machine with another address keeps its old address in Raft. At the old address, all is well.
. /lab/lib.sh
lab cluster --fresh --managers 3 --workers 2
join() { timeout 40 docker -c "$1" swarm join --token "$(docker swarm join-token -q "$2")" "$3" 2>&1 | cut -c1-70; }
restore() {
  ssh "$1" 'systemctl stop docker; rm -rf /var/lib/docker/swarm; tar xf - -C /var/lib/docker; systemctl start docker' <backup.tar
  docker context use "$1" >/dev/null 2>&1
  docker swarm init --force-new-cluster --advertise-addr eth0 | grep -o '192.168.*'
}
workers() { docker node ls -f role=worker --format '{{.Hostname}} {{.Status}}' | sort; }
docker swarm init --advertise-addr eth0 >/dev/null
join worker1 worker 192.168.99.100:2377
ssh manager1 'systemctl stop docker; tar cf - -C /var/lib/docker swarm' >backup.tar
lab crash manager1

say 'restored at 192.168.99.101'
restore manager2; sleep 3
docker node inspect self -f '{{.Status.Addr}} {{.ManagerStatus.Addr}}'
docker info -f '{{.Swarm.NodeAddr}}{{range .Swarm.RemoteManagers}} {{.Addr}}{{end}}'
say 'a worker joins at the new address, and is told the old one'
join worker2 worker 192.168.99.101:2377; sleep 35
docker -c worker2 info -f '{{range .Swarm.RemoteManagers}}{{.Addr}}{{end}}'
workers
say 'its engine restarts'
ssh worker2 systemctl restart docker; sleep 5
workers
say 'a manager joins'
join manager3 manager 192.168.99.101:2377; sleep 40
try timeout 5 docker node ls -q

say 'restored at 192.168.99.100'
lab crash manager2 manager3
lab wipe manager1; lab restart manager1; sleep 5
restore manager1; sleep 20
workers
