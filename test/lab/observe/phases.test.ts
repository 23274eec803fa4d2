// The phases of an outage, as the library gives them.

import { createLab, type Lab } from 'swarmlab';
import { expect, test } from 'vitest';

const cluster = { managers: 3, workers: 2, seed: 7 };
const onWorkers = { image: 'nginx', constraints: ['node.role==worker'] };

/** The phases of the outages of a condition during `act` and the two minutes after it. */
function phasesOf(lab: Lab, condition: string, act: () => void) {
  lab.untilConverged();
  const measured = lab.measure(condition);
  act();
  lab.wait('2m');
  return measured.outages.flatMap(({ phases = [] }) => phases);
}

test('after a crash, the heartbeats precede the restart delay, and the phases add up to the outage', () => {
  const lab = createLab({ managers: 1, workers: 2, seed: 7 });
  lab.service.create('shop', { ...onWorkers, restart: { delay: '20s' } });
  lab.untilConverged();
  const { node } = lab.alive('shop')[0] ?? expect.unreachable();
  const measured = phasesOf(lab, 'shop.running >= 1', () => lab.crash(node));
  const { seconds, phases: explained = [] } = lab.explain('shop').outage ?? expect.unreachable();
  for (const phases of [measured, explained]) {
    expect(phases.reduce((sum, phase) => sum + phase.seconds, 0)).toBeCloseTo(seconds);
    expect(phases.filter(({ kind }) => kind === 'heartbeats' || kind === 'restart delay')).toMatchObject([
      { setting: '--dispatcher-heartbeat', value: 5, awaited: node },
      { setting: '--restart-delay', value: 20, task: 'shop.1', seconds: expect.closeTo(20, 0) },
    ]);
  }
});

test('an old task keeps its grace period, and its phase has the old value', () => {
  const lab = createLab(cluster);
  lab.image('deaf:1', { stop: 'ignores' });
  lab.service.create('shop', { ...onWorkers, image: 'deaf:1', stopGracePeriod: '20s' });
  lab.untilConverged();
  lab.service.update('shop', { image: 'app:2', stopGracePeriod: '1s' });
  lab.wait('1m');
  expect(lab.explain('shop').outage?.phases).toContainEqual(
    expect.objectContaining({ setting: '--stop-grace-period', value: 20, isOldValue: true }),
  );
});

test('a global service with too few nodes names its constraint', () => {
  const lab = createLab(cluster);
  lab.service.create('agent', { ...onWorkers, mode: 'global' });
  const update = () => lab.service.update('agent', { constraints: ['node.hostname==worker1'] });
  expect(phasesOf(lab, 'agent.running >= 2', update)).toContainEqual(
    expect.objectContaining({ kind: 'too few nodes', setting: '--constraint' }),
  );
});

test('an update that has stopped names its state', () => {
  const lab = createLab(cluster);
  lab.image('bad:1', { pull: 'missing' });
  lab.service.create('shop', onWorkers);
  const update = () => lab.service.update('shop', { image: 'bad:1', update: { failureAction: 'rollback' } });
  expect(phasesOf(lab, 'image shop bad:1', update)).toContainEqual(
    expect.objectContaining({ kind: 'update stopped', state: 'rollback_completed' }),
  );
});

test('a slow join names its overlay network', () => {
  const lab = createLab({ managers: 1, workers: 2 });
  lab.race('slow-joins', 'always');
  lab.network.create('back');
  for (const [name, node] of Object.entries({ api: 'worker1', peer: 'worker2' }))
    lab.service.create(name, { image: 'nginx', networks: ['back'], constraints: [`node.hostname==${node}`] });
  const phases = phasesOf(lab, 'api.running >= 1', () => {
    lab.crash('worker1');
    lab.wait('30s');
    lab.repair();
  });
  expect(phases).toContainEqual(expect.objectContaining({ kind: 'overlay join', awaited: 'back' }));
});

test('a majority without a leader waits for an election, not for a quorum', () => {
  const lab = createLab(cluster);
  const kinds = phasesOf(lab, 'has quorum', () => lab.crash('leader')).map(({ kind }) => kind);
  expect(kinds).toContain('election');
  expect(kinds).not.toContain('no quorum');
});
