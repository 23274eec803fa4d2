// Flaws that one seed must find without any random fault: by the cases of the search.

import { expect, test } from 'vitest';
import type { Lab } from '../../../src/lab/api/lab.ts';
import type { TestScenario } from '../../../src/lab/api/scenario.ts';
import { scenarioWorkload } from '../../../src/tools/run/scenario-workload.ts';
import type { FaultOptions } from '../../../src/tools/search/fault-options.ts';
import { inFullRun } from '../../support/tiers.ts';
import { casesOf } from './harness.ts';

type Cluster = NonNullable<TestScenario['cluster']>;

function runOf(cluster: Cluster, options: FaultOptions, script: (lab: Lab) => void) {
  const workload = scenarioWorkload({ title: 't', cluster, script }, { locate: () => 't' });
  return casesOf({ workload }, options);
}

async function isFound(...args: Parameters<typeof runOf>): Promise<boolean> {
  return (await runOf(...args)).some(({ passed }) => !passed);
}

const create = (flags: string, name = 'web') =>
  `service create -q --name ${name} --constraint node.role==worker ${flags} nginx`;
const workers = (count: number, nodes: Cluster['nodes'] = {}): Cluster => ({
  managers: 1,
  workers: count,
  nodes,
});
const only = (...machines: readonly string[]) =>
  Object.fromEntries(machines.map((name) => [name, { labels: { web: 'y' } }]));
const onLabel = '--constraint node.labels.web==y';

test('an update loses one more task than its failure ratio allows', async () => {
  const update = (action: string) =>
    isFound(workers(4), { kinds: ['kill'] }, (lab) => {
      lab.docker(create(`--replicas 4 --update-max-failure-ratio 0.25 --update-failure-action ${action}`));
      lab.property('eventually image web nginx:2');
      lab.faults.begin();
      lab.docker('service update -d --image nginx:2 web');
    });
  expect([await update('pause'), await update('continue')]).toEqual([true, false]);
});

test('an assertion loses as many hosts as may fail together', async () => {
  const found = (concurrent: number) =>
    isFound(workers(2), { concurrent, spare: ['managers'] }, (lab) => {
      lab.docker(create('--replicas 2'));
      lab.faults.begin();
      lab.wait('5s');
      lab.expect('web.running >= 1');
    });
  expect([await found(2), await found(1)]).toEqual([true, false]);
});

test('an assertion about the quorum loses the leader', async () => {
  const script = (lab: Lab): void => {
    lab.faults.begin();
    lab.wait('5s');
    lab.expect('has quorum');
  };
  expect(await isFound({ managers: 3, workers: 0 }, {}, script)).toBe(true);
});

test('a request loses the machine that it names', async () => {
  const through = (machine: string) =>
    isFound(workers(2), { targets: ['worker2'] }, (lab) => {
      lab.docker(create('-p 80:80 --constraint node.hostname==worker1'));
      lab.faults.begin();
      lab.wait('5s');
      expect(lab.request(`${machine}:80`).error).toBe('');
    });
  expect([await through('worker2'), await through('worker1')]).toEqual([true, false]);
});

test('a condition in TypeScript loses the room for its replicas', inFullRun, async () => {
  const found = (count: number) =>
    isFound(
      workers(4, only('worker1', 'worker2', 'worker3')),
      { concurrent: 2, spare: ['managers'] },
      (lab) => {
        lab.docker(create(`--replicas 2 --replicas-max-per-node 1 ${onLabel}`));
        lab.property({
          name: 'up',
          when: 'always',
          within: '40s',
          holds: () => lab.alive('web').length >= count,
        });
      },
    );
  expect([await found(2), await found(1)]).toEqual([true, false]);
});

test('replicas that have come together lose their machine', async () => {
  const script = (lab: Lab): void => {
    lab.docker(create('--replicas 2'));
    lab.property('web.running >= 1 within 10s');
  };
  expect(await isFound(workers(2), { spare: ['managers'] }, script)).toBe(true);
});

test('a service loses its machine after a rival has taken the spare one', async () => {
  const machine = (labels: Record<string, string>) => ({ labels, memory: '4g' });
  const cluster = workers(3, {
    worker1: machine({ web: 'y' }),
    worker2: machine({ web: 'y', batch: 'y' }),
    worker3: machine({ batch: 'y' }),
  });
  const script = (lab: Lab): void => {
    lab.node.update('worker2', { availability: 'pause' });
    lab.docker(create(`--reserve-memory 3g ${onLabel}`));
    lab.docker(create('--reserve-memory 3g --constraint node.labels.batch==y', 'batch'));
    lab.node.update('worker2', { availability: 'active' });
    lab.property('web.running >= 1 within 40s');
  };
  expect(await isFound(cluster, { concurrent: 1, spare: ['managers'] }, script)).toBe(true);
});

function behindBalancer(backend: string): (lab: Lab) => void {
  return (lab) => {
    lab.docker(create(`-p 80:80 --mode global --constraint node.hostname!=${backend}`));
    lab.loadBalancer('lb', { port: 80, backends: [`${backend}:80`] });
    lab.wait('10s');
    lab.property('web responds via lb within 30s');
  };
}

test('a balancer loses the zone of its backends', async () => {
  const zone = (name: string) => ({ labels: { zone: name } });
  const cluster = workers(4, {
    worker1: zone('a'),
    worker2: zone('b'),
    worker3: zone('c'),
    worker4: zone('c'),
  });
  const script = (lab: Lab): void => {
    lab.node.update('worker4', { availability: 'pause' });
    behindBalancer('worker3')(lab);
  };
  expect(await isFound(cluster, { by: 'zone' }, script)).toBe(true);
});

test('the only manager is an obligation if it is the only backend', async () => {
  const [outcome] = await runOf(workers(2), {}, behindBalancer('manager1'));
  expect(outcome?.properties[0]?.obligations).toContainEqual(
    expect.objectContaining({ machines: ['manager1'], costsQuorum: true, isMet: false }),
  );
});
