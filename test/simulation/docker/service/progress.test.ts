// Property tests of service convergence, for arbitrary task states.

import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import {
  checkService,
  checkTasks,
  initialConvergenceState,
} from '../../../../src/simulation/docker/service/convergence.ts';
import {
  computeProgress,
  noProgress,
  type TaskSnapshot,
} from '../../../../src/simulation/docker/service/task-progress.ts';
import type { Task } from '../../../../src/simulation/engine/api.ts';
import { inBothTiers } from '../../../support/tiers.ts';
import { node, service, task } from './objects.ts';

const pollInterval = 200_000;
const states = [
  'new',
  'pending',
  'running',
  'complete',
  'shutdown',
  'failed',
  'rejected',
  'orphaned',
] as const;
const two = service('two', { spec: { Mode: { Replicated: { Replicas: 2 } } } });
const active = new Set([node('n1').ID]);

const anyTask = fc
  .record({
    Slot: fc.integer({ min: 1, max: 3 }),
    state: fc.constantFrom(...states),
    DesiredState: fc.constantFrom('ready', 'running', 'shutdown', 'remove'),
    NodeID: fc.constantFrom(node('n1').ID, node('n2').ID, ''),
    error: fc.constantFrom('', 'broken'),
  })
  .map((change) => task('t', two, change));

function snapshotOf(tasks: readonly Task[]): TaskSnapshot {
  return { tasks, activeNodes: active, rollingBack: false };
}

describe('one poll', () => {
  test('converges when the desired number of slots is running, and reports the count', inBothTiers, () => {
    fc.assert(
      fc.property(fc.array(anyTask, { maxLength: 8 }), (tasks) => {
        const { converged, messages } = computeProgress(noProgress, two, two, snapshotOf(tasks));
        const [, count = ''] = /^([0-9]+) out of 2 tasks$/.exec(messages.at(-1)?.text ?? '') ?? [];
        expect(converged).toBe(count === '2');
        const eligible = tasks.filter(
          ({ Status, DesiredState, NodeID }) =>
            Status.State === 'running' &&
            ['ready', 'running'].includes(DesiredState ?? '') &&
            NodeID !== node('n2').ID,
        );
        expect(Number(count)).toBeLessThanOrEqual(new Set(eligible.map(({ Slot }) => Slot)).size);
      }),
    );
  });

  test('prints nothing the second time that all tasks are running', () => {
    const running = snapshotOf([1, 2].map((Slot) => task(`t${Slot}`, two, { Slot })));
    const { progress } = computeProgress(noProgress, two, two, running);
    expect(computeProgress(progress, two, two, running)).toEqual({ progress, messages: [], converged: true });
  });

  test('uses the first of two equal tasks in a slot', () => {
    const [first, second] = ['first', 'second'].map((error) => task(error, two, { state: 'pending', error }));
    const { messages } = computeProgress(
      noProgress,
      two,
      two,
      snapshotOf(first && second ? [first, second] : []),
    );
    expect(messages).toContainEqual({ id: '1/2', text: 'first' });
    expect(messages).not.toContainEqual({ id: '1/2', text: 'second' });
  });
});

describe('waiting', () => {
  test('ends when all tasks have run for the monitoring period, and not before', inBothTiers, () => {
    fc.assert(
      fc.property(
        fc.array(fc.boolean(), { maxLength: 40 }),
        fc.integer({ min: 1, max: 10 }),
        (rounds, watched) => {
          const Monitor = watched * pollInterval * 1_000;
          const web = service('web', {
            spec: { UpdateConfig: { Parallelism: 1, Monitor, MaxFailureRatio: 0, Order: 'stop-first' } },
          });
          let watch = initialConvergenceState;
          let ended: number | undefined;
          for (let round = 0; ended === undefined && round < rounds.length; round++) {
            const seen = checkService(watch, web, 'web', round * pollInterval);
            if (seen.end === 'done') ended = round;
            const tasks = rounds[round] ? [task('t', web)] : [];
            watch = checkTasks(seen.state, web, { tasks, activeNodes: active }, round * pollInterval).state;
          }
          const content = (round: number): boolean =>
            round >= watched && rounds.slice(round - watched, round).every((isRunning) => isRunning);
          const first = rounds.findIndex((_, round) => content(round));
          expect(ended).toBe(first < 0 ? undefined : first);
        },
      ),
    );
  });
});
