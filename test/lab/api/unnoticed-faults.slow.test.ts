// A test that passes only because a fault does not show yet has a caveat.

import type { Lab } from 'swarmlab/testing';
import { describe, expect, test } from 'vitest';
import { assertScenario } from '../../support/brief-library.ts';

type Step = (lab: Lab) => void;

/** With one task of `web`, on worker1. */
function run(...steps: readonly Step[]): Promise<void> {
  const script = (lab: Lab): void => {
    lab.docker('service create -d --name web --constraint node.hostname==worker1 nginx');
    lab.untilConverged();
    for (const step of steps) step(lab);
  };
  return assertScenario({ title: 't', cluster: { managers: 3, workers: 2 }, script }, { failOn: 'caveat' });
}

describe.each<[string, 'reboot' | 'crash' | 'isolate' | 'pause', Step]>([
  ['a wait on lab.running', 'reboot', (lab) => lab.until('back', () => lab.running('web').length === 1)],
  ['service ls', 'crash', (lab) => lab.docker('service ls')],
  ['a wait on service ls', 'crash', (lab) => lab.until('up', () => lab.docker('service ls').includes('1/1'))],
  ['service ls with a format', 'crash', (lab) => lab.docker('service ls --format {{.Replicas}}')],
  ['service ls with a filter', 'crash', (lab) => lab.docker('service ls -f name=web')],
  ['service ls with another filter', 'crash', (lab) => lab.docker('service ls -f mode=replicated')],
  ['service.ls', 'crash', (lab) => lab.service.ls()],
  ['a wait on service.ps', 'crash', (lab) => lab.until('up', () => lab.service.ps('web').length > 0)],
  ['lab.containers', 'pause', (lab) => ['worker1', 'worker2'].map((name) => lab.containers(name))],
  ['a wait on lab.converged', 'isolate', (lab) => lab.until('back', () => lab.converged('web'))],
  ['untilConverged', 'isolate', (lab) => lab.untilConverged('web')],
  ['converged web', 'isolate', (lab) => lab.expect('converged web')],
  ['all converged', 'isolate', (lab) => lab.until('all converged')],
])('%s after %s', (_, fault, read) => {
  test('has a caveat', () =>
    expect(run((lab) => lab[fault]('worker1'), read)).rejects.toThrow('stale-records'));
  test('has none if the service runs elsewhere', () => run((lab) => lab[fault]('worker2'), read));
});

test.each(['-q', '--format {{.Name}}', '--filter=name=db', '-f label=tier=back', '-f mode=global'])(
  'service ls %s shows no stale replicas, and has no caveat',
  (flags) =>
    run((lab) => {
      lab.crash('worker1', 'worker2');
      lab.docker(`service ls ${flags}`);
    }),
);

test('a wait until service ls shows a loss has no caveat', () =>
  run((lab) => {
    lab.crash('worker1');
    lab.until(
      'it is noticed',
      () => !lab.docker('service ls').includes('1/1') || lab.running('web').length === 0,
    );
  }));

describe.each<[string, Step]>([
  ['untilLeader', (lab) => lab.untilLeader()],
  ['an assertion of a leader', (lab) => lab.expect('leader')],
])('%s', (_, read) => {
  test('has a caveat without a majority', async () => {
    await expect(run((lab) => lab.crash('manager2', 'manager3'), read)).rejects.toThrow('lost its majority');
    await expect(run((lab) => lab.isolate('manager1'), read)).rejects.toThrow('lost its majority');
  });
  test('has none with a majority', () => run((lab) => lab.crash('manager3'), read));
});

test('a count of managers has a caveat if one of them is frozen', async () => {
  const count: Step = (lab) => lab.expect('managers 3');
  await expect(run((lab) => lab.pause('manager3'), count)).rejects.toThrow('a machine was frozen');
  await run((lab) => lab.pause('worker2'), count);
});

test('loadWorld has a caveat only during an outage', async () => {
  const outage: Step = (lab) => {
    lab.property('web.running >= 1 within 2m');
    lab.fork('before');
    lab.reboot('worker1');
    lab.until('web.running = 0');
  };
  const load: Step = (lab) => lab.loadWorld('before');
  await expect(run(outage, load)).rejects.toThrow('ended-early');
  await run(outage, (lab) => lab.wait('3m'), load);
});

test('0 replicas are a caveat only of a service that has never run', async () => {
  const scaleDown: Step = (lab) => {
    lab.docker('service create -d --name idle --replicas 0 nginx');
    lab.docker('service scale web=0');
  };
  await expect(run(scaleDown, (lab) => lab.property('converged idle within 2m'))).rejects.toThrow(
    'runs-nowhere',
  );
  await run(scaleDown, (lab) => lab.property('converged web within 2m'));
});

test('convergence has a caveat if a node reaches only a minority of the managers, or is cut off one way', async () => {
  const split =
    (alone: string, other: string): Step =>
    (lab) =>
      lab.partition(['manager1', 'manager2', other], ['manager3', alone]);
  const wait: Step = (lab) => lab.untilConverged('web');
  await expect(run(split('worker1', 'worker2'), wait)).rejects.toThrow('stale-records');
  await expect(run((lab) => lab.cut(lab.managers(), ['worker1']), wait)).rejects.toThrow('stale-records');
  await run(split('worker2', 'worker1'), wait);
});

test('a wait for convergence sits out the eviction from a node that has lost its label', async () => {
  const constrain: Step = (lab) => {
    lab.node.update('worker2', { addLabels: { db: 'yes', rack: 'a' } });
    lab.service.create('db', { image: 'nginx', constraints: ['node.labels.db==yes'] });
    lab.untilConverged();
  };
  const remove =
    (label: string): Step =>
    (lab) => {
      lab.node.update('worker2', { removeLabels: [label] });
      lab.untilConverged('db', '10s');
    };
  await expect(run(constrain, remove('db'))).rejects.toThrow('no suitable node');
  await run(constrain, remove('rack'));
});

test('the property `tasks` has a caveat if the time to notice a loss can decide it', async () => {
  const lose =
    (limit: string): Step =>
    (lab) => {
      lab.property(`tasks web 1 within ${limit}`);
      lab.crash('worker1');
      lab.wait('12s');
      lab.restart('worker1');
    };
  await expect(run(lose('10s'))).rejects.toThrow('stale-records');
  await run(lose('2m'));
});

test('the property `leader` has a caveat if its leader is frozen for good', async () => {
  const state: Step = (lab) => lab.property('leader within 1m');
  await expect(run(state, (lab) => lab.pause('manager1', 'manager2'))).rejects.toThrow(
    'a machine was frozen',
  );
  await run(state, (lab) => lab.pause('manager1'));
});

test('traffic has a caveat if the machine that sends it is lost', async () => {
  const send =
    (lost: string): Step =>
    (lab) => {
      const traffic = lab.traffic({ from: 'worker2', to: 'worker1:80', perSecond: 1 });
      lab.crash(lost);
      lab.wait('2s');
      traffic.stop();
    };
  await expect(run(send('worker2'))).rejects.toThrow('lost-client');
  await run(send('manager3'));
});

test('a property ends in silence with its stack, and with a caveat if its service is pruned', async () => {
  const deploy =
    (...names: string[]): Step =>
    (lab) => {
      const services = Object.fromEntries(names.map((name) => [name, { image: 'nginx' }]));
      lab.docker('stack deploy --prune -c - shop', { stdin: JSON.stringify({ services }) });
    };
  const state: Step = (lab) => {
    lab.untilConverged();
    lab.property('shop_queue.running >= 1 within 1m');
  };
  await expect(run(deploy('api', 'queue'), state, deploy('api'))).rejects.toThrow('ended-early');
  await run(deploy('api', 'queue'), state, (lab) => lab.stack.remove('shop'));
});
