// Compares the verdicts with those of a naive evaluator. It shares no code with the monitors: it runs the plan without properties, records
// the state after every event, and reads the verdict off the whole timeline.

import fc from 'fast-check';
import { expect, test } from 'vitest';
import type { Swarm } from '../../../src/cluster/swarm.ts';
import { clearFaults } from '../../../src/faults/repair.ts';
import { second } from '../../../src/model/duration.ts';
import { TaskState } from '../../../src/model/state.ts';
import { type Line, runLines, type Setup } from './run.ts';

const machines = ['manager1', 'manager2', 'manager3', 'worker1'];
const cluster = { managers: 3, workers: 1 };

function snapshot(swarm: Swarm) {
  const { world } = swarm;
  const state = swarm.state();
  const containers = machines
    .filter((name) => !world.isPaused(name))
    .flatMap((name) => [...(swarm.memoryOf(name)?.agent?.containers.values() ?? [])]);
  const isRunning = ({ status, desiredState }: { status: { state: number }; desiredState: number }) =>
    status.state === TaskState.Running && desiredState === TaskState.Running;
  return {
    at: world.now,
    containers: containers.filter(({ phase }) => phase === 'running').length,
    tasks: state?.list('task').filter(isRunning).length,
    managers: machines.filter((name) => name.startsWith('manager') && world.isUp(name)).length,
    hasLeader: machines.some((name) => swarm.managerOf(name)?.leadership !== undefined),
    worker: state?.list('node').find((node) => node.description?.hostname === 'worker1')?.status.state,
  };
}
type Snapshot = ReturnType<typeof snapshot>;

const conditions: Record<string, (state: Snapshot) => boolean> = {
  'web.running >= 1': ({ containers }) => containers >= 1,
  'web.running > 1': ({ containers }) => containers > 1,
  'web.running = 3': ({ containers }) => containers === 3,
  'web.running <= 3': ({ containers }) => containers <= 3,
  'wbe.running <= 3': () => true,
  'tasks web 3': ({ tasks }) => tasks === 3,
  'managers 3': ({ managers }) => managers === 3,
  leader: ({ hasLeader }) => hasLeader,
  'node worker1 ready': ({ worker }) => worker === 'ready',
};

const machine = fc.constantFrom(...machines);
const action = fc.oneof(
  fc.tuple(fc.constantFrom('crash', 'pause', 'isolate'), machine).map((words) => `lab ${words.join(' ')}`),
  fc.constant(`lab crash ${machines.join(' ')}`),
  fc.constant('lab mend'),
  fc.constantFrom(1, 3, 4).map((replicas) => `docker service scale -d web=${replicas} &`),
);
const plans = fc.record({
  seed: fc.nat(999).map(String),
  isCrashLoop: fc.constantFrom(false, false, false, true),
  steps: fc.array(fc.record({ action, gap: fc.constantFrom(1, 2, 8, 25, 45) }), {
    minLength: 1,
    maxLength: 4,
  }),
});
const properties = fc.record({
  operator: fc.constantFrom('always', 'always', 'eventually'),
  condition: fc.constantFrom(...Object.keys(conditions)),
  within: fc.constantFrom(0, 2, 8, 20, 40),
});
type Property = typeof properties extends fc.Arbitrary<infer T> ? T : never;

/** The run from the moment at which the property is stated; `end` is the index of its state after the last line. */
async function record(lines: readonly Line[], setup: Setup, repairs: boolean) {
  const states: Snapshot[] = [];
  const { swarm } = await runLines(lines, {
    ...setup,
    onSession: ({ swarm }) => {
      states.push(snapshot(swarm));
      swarm.watch({ handled: () => void states.push(snapshot(swarm)) });
    },
  });
  if (repairs) clearFaults(swarm);
  const end = states.push(snapshot(swarm)) - 1;
  swarm.advance(100 * second);
  return { states, end };
}
type Timeline = Awaited<ReturnType<typeof record>>;

function naiveVerdict({ operator, condition, within }: Property, { states, end }: Timeline): string {
  if (condition.startsWith('wbe')) return 'not tested';
  const values = states.map((state) => conditions[condition]?.(state));
  const timeOf = (index: number) => states[index]?.at ?? Number.POSITIVE_INFINITY;
  const limit = within * second;
  if (operator === 'eventually') {
    const trueFrom = Math.max(end, values.lastIndexOf(false) + 1);
    return timeOf(trueFrom) <= timeOf(end) + limit ? 'held' : 'violated';
  }
  const first = values.indexOf(true);
  if (first < 0 || (first > end && timeOf(first) > timeOf(0) + limit)) return 'violated';
  for (let i = first + 1; i <= end; i++) {
    if (values[i] || !values[i - 1]) continue;
    if (limit === 0 || timeOf(values.indexOf(true, i)) > timeOf(i) + limit)
      return `violated at ${timeOf(i) + limit}`;
  }
  return 'held';
}

test('verdicts equal those of a naive evaluator', async () => {
  const seen = new Set<string>();
  const check = fc.asyncProperty(
    plans,
    fc.array(properties, { minLength: 5, maxLength: 5 }),
    async ({ seed, isCrashLoop, steps }, stated) => {
      const image = isCrashLoop ? 'lab image nginx --exit 1 --after 9s; ' : '';
      const lines: Line[] = [['5s', `${image}docker service create -d --name web --replicas 3 nginx`]];
      let time = 6;
      for (const { action, gap } of steps) {
        time += gap;
        lines.push([`${time}s`, action]);
      }
      // The run ends 200 ms after the last action, usually in the middle of a fault.
      const setup = { ...cluster, seed, until: `${time}.2s` };
      const timelines = {
        always: await record(lines, setup, false),
        eventually: await record(lines, setup, true),
      };
      for (const property of stated) {
        const { operator, condition, within } = property;
        // In a crash loop, a condition that stays true is watched for 15 minutes, which only takes time here.
        if (isCrashLoop && operator === 'eventually' && !/ (?:[>=]|tasks)|^tasks/.test(condition)) continue;
        const text = `${operator} ${condition} within ${within}s`;
        const session = await runLines([['0s', `lab property '${text}'`], ...lines], setup);
        const [failure] = session.properties.failures;
        const hasTime = failure?.verdict === 'violated' && operator === 'always' && !failure.never;
        const verdict = `${failure?.verdict ?? 'held'}${hasTime ? ` at ${failure.at}` : ''}`;
        expect(verdict, text).toBe(naiveVerdict(property, timelines[operator]));
        seen.add(`${operator} ${failure?.verdict ?? 'held'}`);
      }
    },
  );
  await fc.assert(check, { numRuns: 25 });
  expect(seen.size).toBe(6);
});
