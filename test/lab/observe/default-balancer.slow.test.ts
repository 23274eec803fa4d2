// A node answers conditions and the workload by one rule, and the default load balancer follows that rule.

import { describe, expect, test } from 'vitest';
import { Lab } from '../../../src/lab/api/lab.ts';
import { forecastOf } from '../../../src/lab/observe/request-forecast.ts';
import { propertyFailureText } from '../../../src/lab/properties/failure.ts';
import { Session } from '../../../src/lab/session/session.ts';

function labWithWeb({ managers = 3, seed = '2', flags = '--replicas 2 -p 80:80', listensAfter = '0s' } = {}) {
  const session = new Session({ seed, cluster: { managers, workers: 3 }, fresh: false });
  const lab = new Lab(session);
  lab.image('shop', { serves: { after: listensAfter } });
  const constraints = '--constraint node.role==worker --constraint node.hostname!=worker3';
  lab.docker(`service create --name web ${constraints} ${flags} shop`);
  const violations = () => session.properties.failures.map(propertyFailureText);
  return { lab, swarm: session.swarm, violations };
}

describe('a node that has had no session since its engine started (R-N30)', () => {
  function withReturningWorker() {
    const { lab, ...rest } = labWithWeb({ managers: 1 });
    lab.property('web.success = 100%');
    lab.wait('1s');
    lab.closePort('manager1', '2377/tcp');
    lab.crash('worker3');
    lab.restart('worker3');
    lab.wait('2s');
    return { lab, ...rest };
  }

  test('refuses the workload and conditions alike, and serves both once it has one', () => {
    const { lab, swarm } = withReturningWorker();
    const target = { kind: 'port', host: 'worker3', port: 80, protocol: 'tcp' } as const;
    const answers = () => [
      forecastOf(swarm.world, 'client', target, { serial: 0, turn: 0 })?.kind,
      lab.request('worker3:80').error,
    ];
    expect(answers()).toEqual(['refused', expect.stringContaining('curl: (7)')]);
    lab.openPort('manager1', '2377/tcp');
    lab.until(() => swarm.memoryOf('worker3')?.agent?.sessionId !== '');
    expect(answers()).toEqual(['served', '']);
  });

  test('is left out by the default load balancer', () => {
    const { lab, violations } = withReturningWorker();
    lab.expect('web responds');
    expect(violations()).toEqual([]);
  });
});

test('a request to an idle node succeeds although the only manager has just forgotten the gossip', () => {
  const { lab } = labWithWeb({ managers: 1 });
  lab.crash('manager1');
  lab.restart('manager1');
  lab.until('all settled');
  expect([lab.request('worker3:80').error, lab.request('manager1:80').error]).toEqual(['', '']);
});

test('a node whose first task starts after a restart of the only manager learns the other services', () => {
  const { lab } = labWithWeb({ managers: 1 });
  lab.crash('manager1');
  lab.restart('manager1');
  lab.until('all settled');
  lab.docker('service create --name other --constraint node.hostname==worker3 -p 81:80 shop');
  expect([lab.request('worker3:80').error, lab.request('worker1:81').error]).toEqual(['', '']);
});

test('a machine whose firewall closes the published port is left out, until all do', () => {
  const { lab, violations } = labWithWeb({ managers: 1 });
  lab.property('web responds within 0s');
  lab.closePort('worker3', '80/tcp');
  lab.wait('3s');
  expect(violations()).toEqual([]);
  for (const machine of ['manager1', 'worker1', 'worker2']) lab.closePort(machine, '80/tcp');
  lab.wait('3s');
  expect(violations()).toEqual([expect.stringContaining('curl: (28)')]);
});

test('a host-mode port is left out until its program listens, and fails if no program does', () => {
  const flags = '--mode global -p mode=host,published=80,target=80';
  const { lab, violations } = labWithWeb({ flags, listensAfter: '3s' });
  lab.property('web responds within 0s');
  lab.docker('service update --force --update-delay 10s web');
  lab.wait('15s');
  expect(violations()).toEqual([]);
  lab.docker('service update --force --update-parallelism 0 web');
  expect(violations()).toEqual([expect.stringContaining('curl: (7)')]);
});

test('a request that is in flight when its idle entry machine loses power is not counted', () => {
  const { lab, swarm, violations } = labWithWeb();
  lab.property('web.success = 100%');
  lab.until(() => swarm.memoryOf('worker3')?.agent?.network.connections.size === 1, '2s');
  lab.crash('worker3');
  lab.wait('3s');
  expect(violations()).toEqual([]);
});

test('a task has its address before it is healthy, but no name and no requests of its service (R-N31)', () => {
  const lab = new Lab(new Session({ seed: '2', cluster: { managers: 1, workers: 1 }, fresh: false }));
  lab.image('shop', { health: { after: '1m' } });
  lab.docker('network create -d overlay net');
  lab.docker('service create --name tool --network net --constraint node.role==manager nginx');
  const health = '--health-cmd check --health-interval 5s --health-start-period 10m';
  lab.docker(
    `service create -d --name web --network net --constraint node.role==worker -p 80:80 ${health} shop`,
  );
  lab.wait('30s');
  const task = lab.docker('service ps -q web').trim();
  const format = '{{range .NetworksAttachments}}{{index .Addresses 0}} {{end}}';
  const [, address = ''] = lab.docker(['inspect', '-f', format, task]).replaceAll('/24', '').split(' ');
  const answers = () =>
    [address, 'web', 'tasks.web', 'worker1:80'].map((to) =>
      lab.request(to, { from: 'tool' }).error.slice(0, 9),
    );
  expect(answers()).toEqual(['', 'curl: (6)', 'curl: (6)', 'curl: (7)']);
  lab.wait('1m');
  expect(answers()).toEqual(['', '', '', '']);
});

test.each(['pause', 'isolate'] as const)('requests fail if every machine gets the fault %s', (fault) => {
  const { lab, violations } = labWithWeb({ managers: 1 });
  lab.property('web responds within 2s');
  lab.wait('1s');
  for (const machine of ['manager1', 'worker1', 'worker2', 'worker3']) lab[fault](machine);
  lab.wait('5s');
  expect(violations()).toEqual([expect.stringContaining('curl: (28)')]);
});
