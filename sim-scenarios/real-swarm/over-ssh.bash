# shellcheck shell=bash disable=SC2034
# A swarm file for a test that `swarmlab run --export` has written. Copy it, and change the addresses.
#
# Run the test on a computer outside the swarm that can log in to each machine as root, without a password.
# Each function takes host names, returns once its fault or repair is in force, and fails if it is not.
# This file has the functions for the common faults. docs/guides/confirming.md lists the others, such as pause.

# Every node of the swarm, by its name in `docker node ls`.
declare -A addresses=(
  [staging-1]=192.0.2.11
  [staging-2]=192.0.2.12
  [staging-3]=192.0.2.13
  [staging-4]=192.0.2.14
  [staging-5]=192.0.2.15
)

# The test asks each engine several times a second, so let ssh share its connections. In ~/.ssh/config:
#   Host 192.0.2.*
#     ControlMaster auto
#     ControlPath ~/.ssh/%C
#     ControlPersist 1m
#     ServerAliveInterval 2
declare -A engines
for host in "${!addresses[@]}"; do engines[$host]=ssh://root@${addresses[$host]}; done

# request HOST PORT: one request to a published port, for `responds`. Choose a path that your services have.
request() { curl -fsS -m 1 "http://${addresses[$1]}:$2/"; }

# run_on HOST COMMAND
run_on() { ssh -o BatchMode=yes -o ConnectTimeout=5 "root@${addresses[$1]}" "$2"; }

# ssh cannot turn a machine on, so this crash cuts it off from its peers, kills Docker with its containers, and
# reboots it without a sync for the repair. With a hypervisor or IPMI, cut the power instead.
# shellcheck disable=SC2016
crash() {
  isolate "$1" && run_on "$1" 'systemctl mask --runtime docker.socket docker.service containerd.service &&
    pkill -KILL -x dockerd && { pkill -KILL "^containerd"; for scope in /sys/fs/cgroup/system.slice/docker-*.scope; do
      echo 1 >"$scope/cgroup.kill"; done; true; }'
}
power_on() { run_on "$1" 'systemd-run --on-active=1 --timer-property=AccuracySec=100ms sh -c "echo b >/proc/sysrq-trigger"'; }

reboot_machine() { run_on "$1" 'systemctl --no-block reboot'; }
restart_docker() { run_on "$1" 'systemctl --no-block restart docker'; }

# block FROM TO drops what one machine sends to another. The raw table comes before Docker's rules.
block() { run_on "$2" "$(rule -I -s "$1" PREROUTING)"; }
unblock() { run_on "$2" "$(rule -D -s "$1" PREROUTING)"; }

# The machine stays reachable from this computer, so that the test still sees its containers.
isolate() { run_on "$1" "$(peer_rules -I "$1")"; }
heal() { run_on "$1" "$(peer_rules -D "$1")"; }

rule() { echo "iptables -w -t raw $1 $4 $2 ${addresses[$3]} -j DROP"; }
peer_rules() {
  local peer
  echo 'status=0'
  for peer in "${!addresses[@]}"; do
    [[ $peer != "$2" ]] || continue
    echo "$(rule "$1" -s "$peer" PREROUTING) || status=1; $(rule "$1" -d "$peer" OUTPUT) || status=1"
  done
  # shellcheck disable=SC2016
  echo 'exit $status'
}
