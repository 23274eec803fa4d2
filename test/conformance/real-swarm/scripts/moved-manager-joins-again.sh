# A follower gets a new address while its engine runs. The operator removes it, and lets it join again.
. /lab/lib.sh
lab cluster --managers 3 --workers 0 >/dev/null
say follower moved; move manager3 160; sleep 45; members manager1; write manager1 1
say removed; try docker node demote manager3; sleep 10; try docker node rm manager3; try docker -c manager3 swarm leave --force
say joins again; docker -c manager3 swarm join --token "$(docker swarm join-token -q manager)" 192.168.99.100:2377; sleep 10; members manager1; info manager3
say leader lost; lab crash manager1; sleep 50; write manager3 2
