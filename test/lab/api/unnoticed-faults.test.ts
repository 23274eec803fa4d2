// A test that passes only because a fault does not show yet has a caveat.

import { assertScenario, type Lab } from 'swarmlab/testing';
import { describe, expect, test } from 'vitest';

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

describe.each<[string, 'reboot' | 'crash' | 'isolate', Step]>([
  ['a wait on lab.running', 'reboot', (lab) => lab.until('back', () => lab.running('web').length === 1)],
  ['service ls', 'crash', (lab) => lab.docker('service ls')],
  ['a wait on service ls', 'crash', (lab) => lab.until('up', () => lab.docker('service ls').includes('1/1'))],
  ['untilConverged', 'isolate', (lab) => lab.untilConverged('web')],
  ['converged web', 'isolate', (lab) => lab.expect('converged web')],
  ['all converged', 'isolate', (lab) => lab.until('all converged')],
])('%s after %s', (_, fault, read) => {
  test('has a caveat', () =>
    expect(run((lab) => lab[fault]('worker1'), read)).rejects.toThrow('stale-records'));
  test('has none if the service runs elsewhere', () => run((lab) => lab[fault]('worker2'), read));
});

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
  await expect(run((lab) => lab.pause('manager3'), count)).rejects.toThrow('frozen manager');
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
