// Managers are reached at their recorded addresses. The recordings of real engines are in the conformance suite.

import { expect, test } from 'vitest';
import { Swarm } from '../../../src/simulation/cluster/swarm.ts';
import { explainerAfter } from '../../lab/explain/explainer.ts';
import { runWith, sessionAfter } from '../../lab/shell/run.ts';

const cluster = 'lab cluster --managers 3 --workers 0 > /dev/null';
const move = 'lab change-address manager3 192.168.99.200; sleep 60';
const status = (name: string) => `docker node ls -f name=${name} --format '{{.ManagerStatus}}'`;

test('R-R242: a manager that has moved is unreachable, until a repair restores its address', async () => {
  const { out } = await runWith(
    `${cluster}; ${move}; ${status('manager3')}; lab repair; sleep 120; ${status('manager3')}`,
  );
  expect(out).toMatch(/^Unreachable\n(Reachable|Leader)\n$/);
});

test('a saved swarm keeps the new address, and the old one reaches no machine', async () => {
  const { session } = await sessionAfter(`${cluster}; ${move}`);
  const { addresses } = Swarm.load(session.swarm.save()).world;
  expect(addresses.hostAt('192.168.99.200')).toBe('manager3');
  expect(addresses.reach({ host: 'manager3', addr: '192.168.99.102:2377' })).toBeUndefined();
});

test('an explanation replays the run, and names the change', async () => {
  const explain = await explainerAfter(move, 3, 0);
  expect(explain('manager3')).toMatch(/192.168.99.102.*192.168.99.200.*\[fault\].*R-R242/s);
});

test('a repair that takes the new address from a manager that has joined again is the root', async () => {
  const rejoin =
    'docker node demote manager3; sleep 10; docker node rm -f manager3; ssh manager3 docker swarm leave -f; ssh manager3 docker swarm join --token $(docker swarm join-token -q manager) manager1:2377';
  const explain = await explainerAfter(`${move}; ${rejoin}; sleep 30; lab repair; sleep 60`, 3, 0);
  expect(explain('manager3')).toContain('manager3 gets its first address back');
});

test.each([
  ['192.168.99.100', 'manager1 has the address'],
  ['192.168.99.1', 'the gateway has the address'],
  ['192.168.99.256', 'cannot have the address'],
  ['127.0.0.2', 'cannot have the address'],
  ['eth0', 'cannot have the address'],
])('%s is refused, and nothing changes', async (address, message) => {
  const { all, out } = await runWith(
    `${cluster}; lab change-address manager3 ${address} || ssh manager3 hostname -I`,
  );
  expect(all).toContain(message);
  expect(out).toContain('192.168.99.102');
});

test('a new machine does not get an address that another one has changed to', async () => {
  const { out } = await runWith(
    `${cluster}; lab change-address manager3 192.168.99.103; lab node add spare --role none; ssh spare hostname -I`,
  );
  expect(out).toContain('192.168.99.104');
});

test.each([
  ['', 'error'],
  ['ssh spare systemctl restart docker; sleep 60', 'active'],
])('R-R128: a promoted worker first asks the address that it joined through: %s', async (between, state) => {
  const { out } = await runWith(`${cluster}; lab node add spare --role none
    ssh spare docker swarm join --token "$(docker swarm join-token -q worker)" manager3:2377; sleep 10
    lab crash manager3; sleep 60; docker node demote manager3; sleep 10; ${between}
    docker node promote spare; sleep 120
    ${status('spare')}; docker --context spare info -f '{{.Swarm.LocalNodeState}}'`);
  expect(out).toContain(`\nReachable\n${state}\n`);
});

test('R-R128: --force-new-cluster forgets the address that the node joined through', async () => {
  const { out } = await runWith(`lab cluster --managers 2 --workers 1; lab crash manager1
    docker context use manager2; docker swarm init --force-new-cluster; sleep 60
    docker node promote worker1; sleep 120; docker context use worker1
    docker node demote manager2; sleep 60; docker node promote manager2; sleep 60
    docker --context manager2 info -f '{{.Swarm.LocalNodeState}} {{.Swarm.ControlAvailable}}'`);
  expect(out).toContain('\nactive true\n');
});

test.each([
  ['always', 'Ready'],
  ['never', 'Unknown'],
])('R-R120: with the race early-agent set to %s, a refused manager is listed as %s', async (mode, status) => {
  const { out } = await runWith(`lab cluster --managers 2 --workers 1 --fresh; lab race early-agent ${mode}
    docker swarm init --advertise-addr eth0
    docker -c manager2 swarm join --token $(docker swarm join-token -q manager) --advertise-addr 192.168.99.102 192.168.99.100:2377
    sleep 2; docker node ls --format '{{.Self}} {{.Status}}'`);
  expect(out).toContain(`false ${status}\n`);
});
