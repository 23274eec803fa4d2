# A worker gets a new address. Two of three managers swap theirs, and then get them back.
. /lab/lib.sh
lab cluster --managers 3 --workers 1 >/dev/null
restart() { for host; do ssh "$host" systemctl restart docker; done; }
say worker moved while it runs; move worker1 170; sleep 45; members manager1
say swapped; move manager2 171; move manager3 101; move manager2 102; restart manager2 manager3; sleep 50; write manager1 1; write manager2 1
say swapped back; move manager2 171; move manager3 102; move manager2 101; restart manager2 manager3; sleep 90; members manager1; write manager2 2
