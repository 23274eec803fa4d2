// A manager accepts connections only at its listen address, and a worker opens none (R-R211).

import { expect, test } from 'vitest';
import { runWith } from './run.ts';

const setup = `lab cluster --managers 1 --workers 2 --fresh > /dev/null
  join() { docker -c $1 swarm join --token "$(docker swarm join-token -q $2)" "\${@:3}"; }
  nodes() { docker node ls --format '{{.Hostname}} {{.Status}} {{.ManagerStatus}}'; }
`;

async function run(script: string): Promise<string> {
  const { all, failure } = await runWith(setup + script, {}, { invariants: true });
  expect(failure, all).toBeUndefined();
  return all;
}

test('a join at a port where nothing listens is refused, and explained', async () => {
  const all = await run(`docker swarm init --listen-addr 0.0.0.0:2378 > /dev/null
    join worker1 worker manager1:2377; lab explain worker1; join worker2 worker manager1:2378`);
  expect(all).toContain('dial tcp 192.168.99.100:2377: connect: connection refused');
  expect(all).toContain('The manager on manager1 listens only on 0.0.0.0:2378.');
  expect(all).toMatch(/This node joined a swarm as a worker.\n$/);
});

test('a manager that listens on the loopback address refuses other machines', async () => {
  const all = await run(
    `docker swarm init --listen-addr 127.0.0.1 > /dev/null; join worker1 worker manager1:2377; :`,
  );
  expect(all).toContain('connection refused');
});

test('managers on three different ports elect a leader, and a firewall must admit each port', async () => {
  const all = await run(`docker swarm init --listen-addr 0.0.0.0:2378 > /dev/null
    join worker1 manager --listen-addr 0.0.0.0:2379 manager1:2378; join worker2 manager worker1:2379
    lab crash manager1; sleep 40; lab restart manager1; sleep 90
    ssh worker1 'ufw allow 22; ufw allow 2379/tcp; ufw --force enable'; sleep 60; echo open; nodes
    lab lead manager1; ssh worker1 'ufw delete allow 2379/tcp; ufw allow 2377/tcp'; sleep 20; echo closed; nodes`);
  expect(all).toMatch(/open\n(?:\w+ Ready (?:Leader|Reachable)\n){3}/);
  expect(all).toMatch(/closed\n.*\nworker1 \w+ Unreachable/);
});

test('a worker loses a manager that advertises another port when it reconnects', async () => {
  const all = await run(`docker swarm init --advertise-addr eth0:2378 > /dev/null
    join worker1 worker manager1:2377; sleep 30; nodes
    ssh worker1 systemctl restart docker; sleep 60; nodes; lab explain worker1`);
  expect(all).toMatch(/worker1 Ready .*worker1 Down /s);
  expect(all).toContain('Other nodes dial manager1 at 192.168.99.100:2378, but it listens on 0.0.0.0:2377.');
});

test('an address behind NAT may advertise another port', async () => {
  const all = await run(`docker swarm init --advertise-addr 203.0.113.7:12377 > /dev/null
    ufw allow 2377/tcp; ufw --force enable
    join worker1 worker 203.0.113.7:12377; ssh worker1 systemctl restart docker; sleep 60; nodes`);
  expect(all).toContain('worker1 Ready');
});

test("another machine's address fails an init and a manager's join, and a worker only at its promotion", async () => {
  const all = await run(`docker swarm init --listen-addr 192.168.99.101; docker swarm init > /dev/null
    join worker1 manager --listen-addr 192.168.99.102 manager1:2377
    join worker2 worker --listen-addr 192.168.99.101 manager1:2377
    docker service create -q --name web --constraint node.hostname==worker2 nginx > /dev/null
    docker node promote worker2; sleep 40; nodes; lab explain worker2; echo service; lab explain web`);
  expect(
    all.match(/^Error response from daemon: manager stopped: failed to listen .*cannot assign/gm),
  ).toHaveLength(2);
  expect(all).toContain('worker2 Down');
  expect(all).toContain('The manager on worker2 cannot listen on 192.168.99.101:2377');
  expect(all).toMatch(/\nservice\n.*--listen-addr 192.168.99.101/s);
});

test('a promotion waits until a container has released the port', async () => {
  const all = await run(`docker swarm init > /dev/null; join worker1 worker manager1:2377
    docker -c worker1 run -d --name box -p 2377:80 nginx; docker node promote worker1; sleep 40
    docker -c worker1 info --format '{{.Swarm.Error}}'; docker -c worker1 rm -f box; sleep 60; nodes`);
  expect(all).toContain('listen tcp 0.0.0.0:2377: bind: address already in use');
  expect(all).toContain('worker1 Ready Reachable');
});

test('a manager does not start after its machine has lost the listen address', async () => {
  const all = await run(`docker swarm init --listen-addr eth0 > /dev/null
    lab change-address manager1 192.168.99.200; systemctl restart docker; sleep 30; lab explain manager1
    lab change-address manager1 192.168.99.100; systemctl restart docker; sleep 40; nodes`);
  expect(all).toContain('The manager on manager1 cannot listen on 192.168.99.100:2377');
  expect(all).toContain('manager1 Ready Leader');
});
