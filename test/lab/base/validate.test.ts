// Invalid options are rejected, with a suggestion for a misspelled name.

import { expect, test } from 'vitest';
import type { Lab } from '../../../src/lab/api/lab.ts';
import { nearestWord } from '../../../src/lab/base/validate.ts';
import { runScenario } from '../../../src/tools/run/scenario.ts';

/** Runs a scenario without type checking, as a JavaScript caller would. */
function failure(parts: object, options: object = {}): string | undefined {
  const scenario = { title: 'test', cluster: { managers: 2, workers: 1 }, script() {}, ...parts };
  return runScenario(scenario, { seed: '1', ...options }).failure;
}

test.each<[object, string]>([
  [{ cluster: { managers: 1, worker: 3 } }, 'cluster has no option worker; did you mean workers?'],
  [{ cluster: { managers: '1' } }, 'cluster.managers must be a number, not "1"'],
  [
    { cluster: { managers: 1, nodes: { manager1: { cpu: 2 } } } },
    'cluster.nodes.manager1 has no option cpu; did you mean cpus?',
  ],
  [{ limits: { times: '1h' } }, 'limits has no option times; did you mean time?'],
  [{ limits: { time: 60 } }, 'limits.time must be a duration like 500ms, 10s or 1m30s, not 60'],
  [{ limit: { time: '1h' } }, 'the scenario has no option limit; did you mean limits?'],
])('%j: %s', (parts, message) => {
  expect(failure(parts)).toBe(message);
});

test('a scenario may have extra properties of its own', () => {
  expect(failure({ tags: ['mine'] })).toBeUndefined();
});

test('run options are validated, and the seed may be a number', () => {
  expect(failure({}, { invariant: true })).toBe(
    'runScenario has no option invariant; did you mean invariants?',
  );
  expect(failure({}, { seed: 7 })).toBeUndefined();
});

/** Calls a method with arbitrary arguments, as a JavaScript caller could. */
const call =
  (method: (lab: Lab) => (...given: never[]) => unknown, ...given: readonly unknown[]) =>
  (lab: Lab): unknown =>
    Reflect.apply(method(lab), lab, given);

const create = (lab: Lab) => lab.service.create;
const image = { image: 'a:1' };

test.each<[string, (lab: Lab) => unknown]>([
  [
    'service.create has no option replica; did you mean replicas?',
    call(create, 'web', { ...image, replica: 3 }),
  ],
  [
    'service.create.update has no option paralelism; did you mean parallelism?',
    call(create, 'web', { ...image, update: { paralelism: 3 } }),
  ],
  ['service.create.replicas must be a number, not "3"', call(create, 'web', { ...image, replicas: '3' })],
  [
    'service.create.update.order must be stop-first or start-first, not "start-frist"; did you mean start-first?',
    call(create, 'web', { ...image, update: { order: 'start-frist' } }),
  ],
  [
    'service.create.restart.delay must be a duration like 500ms, 10s or 1m30s, not 5',
    call(create, 'web', { ...image, restart: { delay: 5 } }),
  ],
  [
    'service.create.constraints must be an array, not "node.role==worker"',
    call(create, 'web', { ...image, constraints: 'node.role==worker' }),
  ],
  [
    'service.update has no option imagee; did you mean image?',
    call((lab) => lab.service.update, 'web', { imagee: 'a' }),
  ],
  ['wait must be a duration like 500ms, 10s or 1m30s, not 10', call((lab) => lab.wait, 10)],
  [
    'the state of a node must be ready, down, unknown or disconnected, not "redy"; did you mean ready?',
    call((lab) => lab.untilNode, 'worker1', 'redy'),
  ],
  [
    'the state of an update must be updating, paused, completed, rollback_started, rollback_paused or rollback_completed, not "complete"; did you mean completed?',
    call((lab) => lab.untilUpdate, 'web', 'complete'),
  ],
  [
    'a group of machines must be an array, not "manager1"',
    call((lab) => lab.partition, 'manager1', 'manager2'),
  ],
  [
    'manager1 is in two groups: list it in only one',
    call((lab) => lab.partition, ['manager1'], ['manager2', 'manager1']),
  ],
  ['the name of a machine must be a string, not an array', call((lab) => lab.crash, ['manager1'])],
  [
    'image has no option exit; did you mean exits?',
    call((lab) => lab.image, 'a:1', { exit: { after: '1s' } }),
  ],
  [
    'link has no option loss; did you mean lossPercent?',
    call((lab) => lab.link, ['manager1'], ['manager2'], { loss: 1 }),
  ],
  [
    'traffic has no option persecond; did you mean perSecond?',
    call((lab) => lab.traffic, { to: 'manager1:80', persecond: 1 }),
  ],
  [
    'loadBalancer has no option backend; did you mean backends?',
    call((lab) => lab.loadBalancer, 'lb', { backend: ['manager1:80'] }),
  ],
  [
    'clock has no option percents; did you mean percent?',
    call((lab) => lab.clock, 'manager1', { percents: 90 }),
  ],
  [
    'node.update has no option labels; it has availability, addLabels and removeLabels',
    call((lab) => lab.node.update, 'worker1', { labels: {} }),
  ],
])('%s', (message, script) => {
  expect(failure({ script: (lab: Lab) => void script(lab) })).toBe(message);
});

test('`runScenario` without options runs seed 1', () => {
  const scenario = { title: 'test', cluster: { managers: 1 }, script() {} };
  expect(runScenario(scenario)).toEqual({ ...runScenario(scenario, { seed: 1 }), failure: undefined });
});

test('swapped letters are one edit, and a pasted text gets no suggestion', () => {
  expect(nearestWord('wiat', ['wipe', 'wait'])).toBe('wait');
  expect(nearestWord('x'.repeat(100_000), ['wipe', 'wait'])).toBeUndefined();
});
