# shellcheck shell=bash disable=SC2034
# The swarm file with which an exported test runs on the rig: bash TEST.sh /rig/swarm.bash --yes

declare -A engines
for node in /tmp/nodes/*; do engines[${node##*/}]=unix://$node/docker.sock; done

request() { curl -fsS -m 1 "http://$1:$2/"; }

crash() { lab crash "$1"; }
power_on() { lab restart "$1"; }
# The rig's machines boot at once, so they stay off for as long as the simulator's do.
reboot_machine() { run_on "$1" 'systemctl stop docker'; crash "$1"; sleep 30; power_on "$1"; }
restart_docker() { run_on "$1" 'systemctl restart docker'; }
pause() { lab pause "$1"; }
resume() { lab resume "$1"; }
isolate() { lab isolate "$1"; }
heal() { ip link set "$1" master switch; }
block() { link_rule -A "$1" "$2"; }
unblock() { link_rule -D "$1" "$2"; }
registry_down() { lab registry down; }
registry_up() { lab registry up; }
# shellcheck disable=SC2029
run_on() { ssh "$1" "$2"; }

link_rule() { iptables -w "$1" FORWARD -s "$2" -d "$3" -j DROP; }
