// The programs with which scripts query and control machines.

import { expect, test } from 'vitest';
import { runWith } from './run.ts';

test('machines report their names, addresses and hardware', async () => {
  const { all } = await runWith(`
    hostname -I
    ssh worker1 'echo $(hostname) $(hostname -I) $(nproc) $(id -u) $(uname -sn)'
    getent hosts worker1
    getent hosts 192.168.99.104 | awk '{ print $2 }'
    getent ahosts worker2 | head -n 1
    getent hosts nowhere || echo "code $?"
  `);
  expect(all.split('\n')).toEqual([
    '192.168.99.100',
    'worker1 192.168.99.103 4 0 Linux worker1',
    '192.168.99.103  worker1',
    'worker2',
    '192.168.99.104  STREAM worker2',
    'code 2',
    '',
  ]);
});

test('docker-machine lists machines, runs ssh, and points docker at them', async () => {
  const { all } = await runWith(`
    lab cluster --managers 1 --workers 1
    docker-machine ls
    docker-machine ls -q
    docker-machine ip manager1 worker1
    docker-machine ssh worker1 "docker info --format '{{.Name}}'"
    eval "$(docker-machine env worker1)"
    docker info --format '{{.Name}}'; docker-machine active
    eval "$(docker-machine env -u)"
    docker info --format '{{.Name}}'; docker-machine active
    lab crash worker1; docker-machine status worker1
    docker-machine ip worker9 || echo "code $?"
  `);
  expect(all.split('\n')).toEqual([
    'NAME       ACTIVE   DRIVER   STATE     URL                         SWARM   DOCKER    ERRORS',
    'manager1   -        lab      Running   tcp://192.168.99.100:2376           v28.2.2',
    'worker1    -        lab      Running   tcp://192.168.99.101:2376           v28.2.2',
    'manager1',
    'worker1',
    '192.168.99.100',
    '192.168.99.101',
    'worker1',
    'worker1',
    'worker1',
    'manager1',
    'No active host found',
    'Stopped',
    'Docker machine "worker9" does not exist. Use "docker-machine ls" to list machines. Use "docker-machine create" to add a new one.',
    'code 1',
    '',
  ]);
});

test('envsubst substitutes exported variables, or only the listed ones', async () => {
  const { out } = await runWith(
    `
    export NAME=web TAG=1.27
    envsubst < template.yml
    envsubst '$NAME' < template.yml
  `,
    { 'template.yml': 'image: $NAME:$TAG$UNKNOWN\n' },
  );
  expect(out).toBe('image: web:1.27\nimage: web:$TAG$UNKNOWN\n');
});

test('tasks mount folders created on their machine, and folders next to a stack file', async () => {
  const stack = `services:
  web:
    image: nginx
    volumes: ["./conf:/etc/nginx/conf.d:ro", "/srv/data:/data"]
    deploy: { placement: { constraints: [node.hostname == worker2] } }
`;
  const { out } = await runWith(
    `
    ssh worker2 mkdir -p /srv/data
    docker stack deploy -d -c stack.yml s > /dev/null
    docker service create -d --name lost --mount type=bind,source=/srv/data,target=/data \\
      --constraint node.hostname==worker1 nginx > /dev/null
    sleep 10
    docker service ls --format '{{.Name}} {{.Replicas}}'
    docker service ps lost --no-trunc --format '{{.Error}}' | head -n 1
  `,
    { 'stack.yml': stack, 'conf/default.conf': 'server {}\n' },
  );
  expect(out).toBe(
    'lost 0/1\ns_web 1/1\n"invalid mount config for type "bind": bind source path does not exist: /srv/data"\n',
  );
});

test('an engine and a machine are restarted', async () => {
  const { out } = await runWith(`
    state() { docker node ls --filter name=worker1 --format '{{.Status}}'; }
    ssh worker1 sudo systemctl restart docker; echo "code $?"; ssh worker1 systemctl is-active docker; sleep 10; state
    ssh worker1 sudo reboot; echo "code $?"; sleep 20; state; sleep 30; state
  `);
  expect(out).toBe('code 0\nactive\nReady\ncode 255\nDown\nReady\n');
});

test('curl sends data as a form unless another content type is given', async () => {
  const { out } = await runWith(`lab cluster --managers 1 --workers 0
    send() { curl -s localhost:2375/volumes/create "$@"; echo; }
    send -d '{"Name":"v1"}'
    send --json '{"Name":"v2"}' >/dev/null
    send -H 'Content-Type: application/json' -d '{"Name":"v3"}' >/dev/null
    docker volume ls -q`);
  expect(out.split(/\n+/)).toEqual([
    `{"message":"unsupported Content-Type header (application/x-www-form-urlencoded): must be 'application/json'"}`,
    'v2',
    'v3',
    '',
  ]);
});

test('curl accepts the usual option forms, and retries', async () => {
  const { all } = await runWith(`
    curl -so /dev/null -w '%{http_code}\\n' localhost:8080; echo "code $?"
    docker service create -d --name web -p 8080:80 --constraint node.hostname==worker1 nginx > /dev/null
    curl -fsSL --retry 10 --retry-delay 1 --retry-connrefused http://localhost:8080/
    curl -sSfm5 -o page.txt -w '%{http_code} ' worker1:8080 && cat page.txt
    curl -sI worker1:8080 | head -n 1 | tr -d '\\r'
    curl --insecure -u a:b --compressed --ftp-pasv localhost || echo "code $?"
    wget -qO- http://worker2:8080; wget -q --spider worker2:80 || echo "code $?"
    nc -z worker1 8080 && nc -z -w 2 manager1 2377 && echo open; nc -z worker1 2377 || nc -z worker1 80 || echo closed
  `);
  expect(all.split('\n')).toEqual([
    '000',
    'code 7',
    'web.1 on worker1',
    '200 web.1 on worker1',
    'HTTP/1.1 200',
    'curl: option --ftp-pasv: is not supported in swarmlab',
    'code 2',
    'web.1 on worker1',
    'code 4',
    'open',
    'closed',
    '',
  ]);
});

test('ping goes on until its count or an interrupt, and sees a machine fail', async () => {
  const { all } = await runWith(`
    lab cluster --managers 1 --workers 1
    (sleep 1.5; lab crash worker1 > /dev/null) & timeout -s INT 3.5 ping worker1
    ping -q localhost -c 2 | tail -1; ping -c x worker1
  `);
  expect(all.split('\n')).toEqual([
    'PING worker1 (192.168.99.101) 56(84) bytes of data.',
    '64 bytes from worker1 (192.168.99.101): icmp_seq=1 ttl=64 time=0.400 ms',
    '64 bytes from worker1 (192.168.99.101): icmp_seq=2 ttl=64 time=0.400 ms',
    '',
    '--- worker1 ping statistics ---',
    '4 packets transmitted, 2 received, 50% packet loss, time 3000ms',
    '2 packets transmitted, 2 received, 0% packet loss, time 1000ms',
    "ping: invalid argument: 'x'",
    '',
  ]);
});

// The messages are those of netcat-openbsd 1.219.
test('nc -v says why a port is unreachable, and neither it nor ping crosses a partition', async () => {
  const { all } = await runWith(`
    lab cluster --managers 1 --workers 3
    ssh worker1 nc -zv manager1 2377; nc -zv 192.168.99.101 22; nc -zv worker1 2377; nc -zv localhost 80
    lab isolate worker1; lab crash worker2; lab close-port worker3 7946
    start=$SECONDS; ssh worker1 nc -zvw 3 manager1 2377; echo "$? after $((SECONDS - start)) s"
    nc -zv worker2 22; nc -zvw 1 worker3 7946; nc -zw x worker3 22
    ping -c 1 worker1 > /dev/null || echo lost; ping -c 1 worker3 > /dev/null && echo received
  `);
  expect(all.split('\n').filter((line) => !/^\d\d:\d\d/.test(line))).toEqual([
    'Connection to manager1 (192.168.99.100) 2377 port [tcp/*] succeeded!',
    'Connection to 192.168.99.101 22 port [tcp/ssh] succeeded!',
    'nc: connect to worker1 (192.168.99.101) port 2377 (tcp) failed: Connection refused',
    'nc: connect to localhost (127.0.0.1) port 80 (tcp) failed: Connection refused',
    'nc: connect to manager1 (192.168.99.100) port 2377 (tcp) timed out: Operation now in progress',
    '1 after 3 s',
    'nc: connect to worker2 (192.168.99.102) port 22 (tcp) failed: No route to host',
    'nc: connect to worker3 (192.168.99.103) port 7946 (tcp) timed out: Operation now in progress',
    'nc: timeout invalid: x',
    'lost',
    'received',
    '',
  ]);
});

test('curl and wget send a request for each URL', async () => {
  const { all } = await runWith(`
    lab cluster --managers 1 --workers 1
    docker service create -q --name web -p 80:80 --constraint node.role==worker nginx > /dev/null
    curl -s manager1 --url worker1
    curl -s manager1:81 manager1 > /dev/null; echo "last $?"
    curl -s -o first manager1 worker1 | wc -l; cat first
    curl -s '{manager1,worker1}/?[1-3]' | wc -l
    curl -sg 'worker1/?[1-3]' | wc -l
    curl 'worker1/[1-99999999999]'
    wget -qO- manager1:81 manager1; echo "any $?"
    wget -O page manager1 worker1 || true
  `);
  expect(all.trimEnd().split('\n')).toEqual([
    'web.1 on worker1',
    'web.1 on worker1',
    'last 0',
    '1',
    'web.1 on worker1',
    '6',
    '1',
    'curl: worker1/[1-99999999999] must stand for 1 to 10000 URLs in swarmlab',
    'web.1 on worker1',
    'any 4',
    'wget: several URLs into one file are not supported in swarmlab; use -O- > page',
  ]);
});

test('lab status tells a stopped daemon from a machine without power', async () => {
  const { all } = await runWith(`
    lab cluster --managers 1 --workers 2
    ssh worker1 systemctl stop docker
    lab crash worker2
    lab status
  `);
  expect(all).toMatch(/^worker1 +on +ready +active +\(Docker is stopped\)$/m);
  expect(all).toMatch(/^worker2 +off +ready +active *$/m);
});

// TCP: the kernel closes the connections of a killed process, so curl gets an empty reply at that moment.
test.each([2, 28])('a request whose container is killed after %f s ends then', async (seconds) => {
  const { all } = await runWith(`lab cluster --managers 1 --workers 0; lab image app --response-time 60s
    docker service create -q -p 8080:8080 app >/dev/null; sleep 5
    (sleep ${seconds}; docker kill $(docker ps -q) >/dev/null) &
    curl -sS -m ${seconds + 0.5} localhost:8080`);
  expect(all).toContain('curl: (52) Empty reply from server');
});

// Recorded for a snapshot in snapshot-leader.1.txt. The entries of a log take the same way through the store.
test.each([
  ['a snapshot', 560, 'create early\n'],
  ['the log', 1, 'create early\nupdate early\n'],
])('a manager that joins reports the earlier events in %s', async (_, writes, expected) => {
  const { out } = await runWith(`lab cluster --managers 2 --workers 0 --fresh
    { docker swarm init; docker swarm update --snapshot-interval 50
      docker service create -d --name early --replicas 0 nginx
      docker service scale -d $(for i in $(seq ${writes}); do echo early=0; done)
      docker -c manager2 swarm join --token $(docker swarm join-token -q manager) manager1:2377; sleep 10
    } >/dev/null
    docker -c manager2 events --since 30m --until 0s -f type=service --format '{{.Action}} {{.Actor.Attributes.name}}'`);
  expect(out.slice(0, expected.length)).toBe(expected);
});

test('a manager that restarts does not report the events in its own log again', async () => {
  const { out } = await runWith(`lab cluster --managers 1 --workers 0
    docker service create -d --name early --replicas 0 nginx >/dev/null; systemctl restart docker; sleep 30
    docker service create -d --name late --replicas 0 nginx >/dev/null; sleep 1
    docker events --since 30m --until 0s -f type=service -f event=create --format '{{.Actor.Attributes.name}}'`);
  expect(out).toBe('late\n');
});
