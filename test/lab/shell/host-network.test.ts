// ufw, the other host commands, and the ports and subnets of the data plane.

import { expect, test } from 'vitest';
import { runWith } from './run.ts';

const twoServices = `
  docker network create -d overlay app > /dev/null
  docker service create -d --name db --network app --constraint node.hostname==worker2 -e POSTGRES_PASSWORD=example postgres > /dev/null
  docker service create -d --name api --network app -p 80:80 --constraint node.hostname==worker1 nginx > /dev/null
  lab wait converged; sleep 15
  failed() { lab load --from api --for 1s db:5432 | awk '$1 == "failed" { print "failed", $2 }'; }`;

test('ufw reports its changes and lists its rules', async () => {
  const { all } = await runWith(`
    ufw status
    sudo ufw allow OpenSSH
    ufw enable
    ufw allow 7946 comment gossip
    ufw allow 7946 comment gossip
    ufw insert 1 deny proto tcp from 10.1.2.3/8 to any port 2376:2377
    ufw delete allow 80
    ufw status numbered | sed 's/ *$//'
    echo n | ufw delete 1
    ufw --force delete 5
    ufw --force reset > /dev/null; ufw status`);
  expect(all).toBe(`Status: inactive
Rules updated
Rules updated (v6)
Firewall is active and enabled on system startup
Rule added
Rule added (v6)
Skipping adding existing rule
Skipping adding existing rule (v6)
Rule inserted
Could not delete non-existent rule
Could not delete non-existent rule (v6)
Status: active

     To                         Action      From
     --                         ------      ----
[ 1] 2376:2377/tcp              DENY IN     10.0.0.0/8
[ 2] OpenSSH                    ALLOW IN    Anywhere
[ 3] 7946                       ALLOW IN    Anywhere                   # gossip
[ 4] OpenSSH (v6)               ALLOW IN    Anywhere (v6)
[ 5] 7946 (v6)                  ALLOW IN    Anywhere (v6)              # gossip

Deleting:
 deny from 10.0.0.0/8 to any port 2376:2377 proto tcp
Proceed with operation (y|n)? Aborted
Rule deleted (v6)
Status: inactive
`);
});

test('ufw cuts the overlay but not published ports, and explain names it', async () => {
  const { all } = await runWith(`
    lab cluster --managers 1 --workers 2 > /dev/null
    for n in worker1 worker2; do ssh $n 'ufw allow ssh; ufw allow 2377/tcp; ufw --force enable' > /dev/null; done
    ${twoServices}
    failed; curl -s worker1; lab explain db
    for n in worker1 worker2; do ssh $n 'ufw allow 7946; ufw allow from 192.168.99.0/24 to any port 4789' > /dev/null; done
    sleep 60; failed`);
  expect(all).toMatch(/^failed 11\napi\.1 on worker1\n.*is closed on worker.*ufw.*failed 0\n$/s);
});

test('a rule admits only its source, and ssh obeys it', async () => {
  const { all } = await runWith(`
    ssh worker1 'ufw allow from 192.168.99.100; ufw enable < /dev/null; ufw --force enable' | tail -n 2
    ssh worker1 hostname
    ssh worker2 ssh worker1 hostname`);
  expect(all.split('\n')).toEqual([
    'Command may disrupt existing ssh connections. Proceed with operation (y|n)? Aborted',
    'Firewall is active and enabled on system startup',
    'worker1',
    'ssh: connect to host worker1 port 22: Connection timed out',
    '',
  ]);
});

test('commands that are not simulated fail and say so; harmless ones succeed', async () => {
  const refused = [
    'ip addr add 192.168.98.100/24 dev eth0',
    'sudo ip -4 a flush dev eth0',
    'ip route del default',
    'ip link set eth0 down',
    'ifconfig eth0 down',
    'route add default gw 10.0.0.1',
    'iptables -A INPUT -j DROP',
    'tc qdisc add dev eth0 root netem delay 1s',
    'firewall-cmd --remove-port=2377/tcp',
    'hostname other',
    'hostnamectl set-hostname other',
    'sysctl -w net.ipv4.ip_forward=0',
    'echo net.ipv4.ip_forward = 0 > /etc/sysctl.conf; sysctl -p',
    'modprobe -r vxlan',
    'systemctl mask docker',
    'ufw default deny outgoing',
    'ufw deny out 53',
  ];
  const harmless = [
    'sysctl -w vm.max_map_count=262144',
    'modprobe ip_vs',
    'hostname manager1',
    'ip a s eth0',
  ];
  const script = [...refused, ...harmless].map((line) => `{ ${line}; } 2>&1 > /dev/null; echo "code $?"`);
  const { all } = await runWith(script.join('\n'));
  expect(all.replaceAll(/^.* is not simulated in swarmlab; .*\n/gm, 'refused, ')).toBe(
    'refused, code 1\n'.repeat(refused.length) + 'code 0\n'.repeat(harmless.length),
  );
});

test('overlay traffic uses the data path port', async () => {
  const { all } = await runWith(`
    lab cluster --managers 1 --workers 2 --fresh > /dev/null
    docker swarm init --data-path-port 7789 > /dev/null
    for n in worker1 worker2; do
      docker --context $n swarm join --token "$(docker swarm join-token -q worker)" 192.168.99.100 > /dev/null
    done
    ${twoServices}
    lab close-port worker2 4789/udp; failed
    lab close-port worker2 7789/udp; failed; lab explain db`);
  expect(all).toMatch(/^failed 0\nfailed 11\n.*7789\/udp is closed on worker2/s);
});

test('with only TCP open on 7946, endpoints arrive late', async () => {
  const { all } = await runWith(`
    lab cluster --managers 1 --workers 2 > /dev/null
    for n in manager1 worker1 worker2; do lab close-port $n 7946/udp; done
    ${twoServices}
    failed; sleep 180; failed`);
  expect(all).toBe('failed 11\nfailed 0\n');
});

test('an ingress subnet that contains the client loses its responses', async () => {
  const { all } = await runWith(`
    lab cluster --managers 1 --workers 1 --fresh > /dev/null
    docker swarm init --default-addr-pool 192.168.99.0/24 > /dev/null
    docker service create -d --name web -p 80:80 nginx > /dev/null; sleep 15
    ssh worker1 curl -s -m 2 manager1; echo "code $?"
    ssh worker1 curl -s -m 2 manager1:81; echo "code $?"`);
  expect(all).toBe('code 28\ncode 7\n');
});

test('extra hosts come before DNS, for commands, needs and `lab load` alike', async () => {
  const { all } = await runWith(`
    ${twoServices}
    lab program api --needs db --starts-alone
    change() { docker service update -d "$@" > /dev/null; lab wait converged; sleep 15; }
    ask() { failed; ssh worker1 'docker exec $(docker ps -q) curl -s -m 2 db:5432' > /dev/null; echo "curl $?"; }
    change --host-add db:10.9.9.9 api
    ask; lab explain request | head -n 1; curl -s -o /dev/null -w '%{http_code}\\n' worker1
    change --network-rm app --publish-add 5432:5432 db
    change --host-rm db --host-add db:$(docker node inspect -f {{.Status.Addr}} manager1) api
    failed`);
  expect(all.split('\n')).toEqual([
    'failed 11',
    'curl 28',
    'The request to db:5432 timed out: /etc/hosts gives db the address 10.9.9.9.',
    '500',
    'failed 0',
    '',
  ]);
});

test('a container on internal networks alone reaches no machine', async () => {
  const { all } = await runWith(`
    ${twoServices}
    docker network create -d overlay --attachable --internal inner > /dev/null
    docker network create -d overlay --attachable outer > /dev/null
    address=$(docker node inspect -f {{.Status.Addr}} worker1)
    for network in inner outer; do
      docker run --rm --network $network alpine nc -z -w 2 $address 80 > /dev/null 2>&1; echo "$network $?"
    done`);
  expect(all).toBe('inner 1\nouter 0\n');
});

test.each([
  ['192.168.1.10', 'manager1'],
  ['192.168.1.11', 'worker1'],
])('every client reaches a machine at the address %s, which it advertises', async (ip, name) => {
  const { all } = await runWith(`lab cluster --managers 1 --workers 1 --fresh
    { docker swarm init --advertise-addr 192.168.1.10
      ssh worker1 docker swarm join --advertise-addr 192.168.1.11:2377 --token $(docker swarm join-token -q worker) 192.168.1.10
      docker service create -q --name web -p mode=host,published=80,target=80 --mode global nginx; docker pull -q alpine
    } >/dev/null
    ssh ${ip} hostname; docker -H tcp://${ip}:2375 info -f '{{.Name}}'
    { curl -sS ${ip}; docker run --rm alpine wget -qO- ${ip}; } | grep -c 'on ${name}'
    lab load --for 1s ${ip}:80 | awk '$1 == "failed" { print $2 }'
    ping -c 1 ${ip} | grep -o 'from [0-9.]*'; nc -z ${ip} 80 && echo open
    lab crash worker1 >/dev/null; curl -s -m 2 192.168.1.11; echo $?; curl -s -m 2 192.168.1.12; echo $?`);
  expect(all.trimEnd().split('\n')).toEqual([name, name, '2', '0', `from ${ip}`, 'open', '28', '28']);
});

test.each(['vip', 'dnsrr'])(
  'a task that lists a network twice joins it with its last address (%s)',
  async (mode) => {
    const script = `lab cluster --managers 1 --workers 0
    docker network create -d overlay back > /dev/null
    docker service create -q --name db --endpoint-mode ${mode} --network back --network back alpine sleep 1d > /dev/null
    sleep 30
    docker inspect -f '{{range .NetworksAttachments}}{{index .Addresses 0}} {{end}}' $(docker service ps -q db)
    docker exec $(docker ps -q) nslookup tasks.db`;
    const { failure, all } = await runWith(script, {}, { invariants: true });
    expect(failure, all).toBeUndefined();
    const [first, last, ...resolved] = all.match(/10\.0\.1\.\d+/g) ?? [];
    expect(first).not.toBe(last);
    expect(resolved).toEqual([last]);
  },
);
