// A program that uses what 1.2.0 added to the library. Run it where swarmlab is installed.
import assert from 'node:assert/strict';
import { createLab } from 'swarmlab';
import { assertScenario } from 'swarmlab/testing';

const onWorkers = { image: 'nginx', constraints: ['node.role==worker'] };

// Phases, in a measurement and in an explanation.
const lab = createLab({ managers: 3, workers: 2, seed: 7 });
const sinceStart = lab.measure('shop.running >= 1');
lab.service.create('shop', { ...onWorkers, restart: { delay: '20s' } });
lab.untilConverged();
assert.ok(sinceStart.firstTrueAfter > 0);
const measured = lab.measure('shop.running >= 1');
const [{ node: lost }] = lab.alive('shop');
lab.crash(lost);
lab.wait('90s');
for (const { isOver, seconds, phases } of [measured.outages[0], lab.explain('shop').outage]) {
  const [heartbeats, delay] = ['heartbeats', 'restart delay'].map((kind) => phases.find((each) => each.kind === kind));
  assert.ok(isOver && Math.abs(phases.reduce((sum, each) => sum + each.seconds, 0) - seconds) < 0.01, 'phases add up');
  assert.deepEqual([heartbeats.setting, heartbeats.value, heartbeats.awaited], ['--dispatcher-heartbeat', 5, lost]);
  assert.deepEqual([delay.setting, delay.value, delay.task, Math.round(delay.seconds)], ['--restart-delay', 20, 'shop.1', 20]);
  assert.ok(phases.indexOf(heartbeats) < phases.indexOf(delay));
}

// `leader` names whichever manager leads at that moment.
for (const fault of ['crash', 'isolate', 'pause']) {
  const before = lab.leader();
  const quorum = lab.measure('has quorum');
  lab[fault]('leader');
  lab.wait('2m');
  assert.ok(![before, undefined].includes(lab.leader()), `${fault} has hit the leader`);
  if (fault === 'crash') assert.ok(quorum.outages.some(({ phases }) => phases?.some(({ kind }) => kind === 'election')));
  lab.repair();
  lab.wait('2m');
}

// A seed with the suffix is another seed, and repeats itself.
const idOf = (seed) => createLab({ managers: 1, workers: 0, seed }).docker('node ls -q');
assert.equal(idOf('47@1.1'), idOf('47@1.1'));
assert.notEqual(idOf('47@1.1'), idOf(47));

const script = (each) => {
  each.service.create('solo', onWorkers);
  each.untilConverged();
  each.crash('worker1');
};
const scenario = { cluster: { managers: 1, workers: 1 }, script };
await assert.rejects(assertScenario(scenario, { seeds: [4242], properties: ['solo.running >= 1 within 3s'] }));
