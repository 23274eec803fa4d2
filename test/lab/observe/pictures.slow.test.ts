// The drawn logs against each manager's real log, and the lanes of an update against the tasks, in generated runs.

import { deepStrictEqual, ok, strictEqual } from 'node:assert';
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { Run } from '../../../src/apps/web/worker/run.ts';
import { managerOnDisk } from '../../../src/lab/observe/raft/readable-managers.ts';
import { ViewModelBuilder } from '../../../src/lab/observe/view-model/build-view-model.ts';
import type { UpdateViewModel } from '../../../src/lab/observe/view-model/update-view.ts';
import type { Swarm } from '../../../src/simulation/cluster/swarm.ts';
import { second } from '../../../src/simulation/model/duration.ts';
import { isTerminal, TaskState } from '../../../src/simulation/model/state.ts';
import { reader } from '../../../src/simulation/store/store.ts';
import { caseCount, inFullRun } from '../../support/tiers.ts';

function start(seed: number, managers: number, workers = 0): Run {
  return new Run({
    kind: 'cluster',
    beginning: { seed: String(seed), cluster: { managers, workers }, fresh: false },
  });
}

/** Types a line at the leader, and calls `check` at each change during the next seconds. */
async function play(run: Run, line: string, seconds: number, check = () => {}): Promise<void> {
  const { swarm } = run;
  const free = [swarm.leader() ?? [], swarm.managers().map(([name]) => name), 'manager1']
    .flat()
    .find((name) => run.terminals.promptOf(name) !== undefined);
  run.type(free ?? 'manager1', line.replaceAll('SELF', free ?? 'manager1'), false);
  let checked = '';
  await run.advance(run.now + seconds * second, () => {
    const logs = swarm
      .managers()
      .map(([, { raft }]) => [raft.log.committed, raft.log.entries.at(-1)?.term, raft.log.entries.length]);
    const signature = [swarm.changes, logs].join();
    if (signature !== checked) check();
    checked = signature;
    return true;
  });
  check();
}

function checkLogs(
  swarm: Swarm,
  builder: ViewModelBuilder,
  seen: Set<string>,
  promised: Map<number, number>,
): void {
  const { log, managers } = builder.take(swarm);
  const logs = managers.map(({ name }) => (swarm.managerOf(name) ?? managerOnDisk(swarm, name))?.raft.log);
  const termIn = (each: (typeof logs)[number], index: number) =>
    each?.entries.find((entry) => entry.index === index)?.term;
  managers.forEach(({ name, copies, indexes }, i) => {
    const real = logs[i];
    ok(real !== undefined, name);
    deepStrictEqual(indexes, { last: real.baseIndex + real.entries.length, commit: real.committed });
    log.forEach(({ index }, column) => {
      const copy = copies[column];
      ok(copy !== undefined);
      seen.add(copy.state);
      strictEqual('term' in copy ? copy.term : undefined, termIn(real, index), `${name} at ${index}`);
      if ('term' in copy) strictEqual(copy.state === 'committed', index <= real.committed);
      // What was once drawn as committed is what every manager commits at that index.
      if (copy.state === 'committed' || copy.state === 'unconfirmed') {
        strictEqual(promised.get(index) ?? copy.term, copy.term);
        promised.set(index, copy.term);
      }
      const isOutranked = logs.some((other) =>
        other?.entries.some(
          (entry) => entry.index <= index && entry.term > (termIn(real, index) ?? Infinity),
        ),
      );
      // A later term at this index or before it is in the way, unless this manager's log ends in one that is later still.
      if (copy.state === 'conflict') ok(logs.some((other) => (other?.entries.at(-1)?.term ?? 0) > copy.term));
      else if (isOutranked)
        ok(
          logs.some(
            (other) =>
              termIn(other, index) === termIn(real, index) &&
              other?.entries.at(-1)?.term ===
                Math.max(...logs.map((each) => each?.entries.at(-1)?.term ?? 0)),
          ),
        );
    });
    // However old it is, the first entry that differs from a committed one is drawn.
    const lost = real.entries.find(({ index, term }) =>
      logs.some((other) => index <= (other?.committed ?? 0) && (termIn(other, index) ?? term) !== term),
    );
    if (lost !== undefined)
      strictEqual(copies[log.findIndex(({ index }) => index === lost.index)]?.state, 'conflict');
  });
}

const lose = 'lab isolate SELF; docker network create -d overlay n$RANDOM &';
const many = 'for i in $(seq 45); do docker node update --label-add n=$i SELF; done &';
const raftLine = fc.constantFrom(
  lose,
  lose,
  many,
  'lab heal',
  'lab crash SELF',
  'lab repair',
  'lab timeout manager2 manager3',
  'lab drop SELF manager3 --type append & docker node update --label-add a=$RANDOM SELF &',
);

test("the drawn logs are the managers' logs", inFullRun, async () => {
  const seen = new Set<string>();
  await fc.assert(
    fc.asyncProperty(
      fc.nat(999),
      fc.constantFrom(3, 5),
      fc.array(raftLine, { minLength: 3, maxLength: 4 }),
      async (seed, managers, lines) => {
        const run = start(seed, managers);
        const builder = new ViewModelBuilder();
        const promised = new Map<number, number>();
        for (const line of lines)
          await play(run, line, 45, () => checkLogs(run.swarm, builder, seen, promised));
      },
    ),
    {
      numRuns: caseCount(15),
      examples: [[1, 3, [lose, many, 'lab heal', 'true']]],
      endOnFailure: true,
    },
  );
  expect([...seen].sort()).toEqual(['absent', 'committed', 'conflict', 'uncommitted', 'unconfirmed']);
});

function checkLanes({ swarm, now }: Run, update: UpdateViewModel | undefined, seen: Set<string>): void {
  const name = swarm.leader();
  const leader = name === undefined ? undefined : swarm.managerOf(name);
  if (update === undefined || leader === undefined) return;
  const state = reader(leader.store);
  strictEqual(update.transitions.at(-1)?.to, state.get('service', update.serviceId)?.updateStatus?.state);
  const bars = update.lanes.flatMap(({ name, tasks }) => tasks.map((bar) => ({ ...bar, name })));
  for (const { verdict, monitor, ended = 0 } of bars) {
    seen.add(verdict ?? 'none');
    if (verdict === 'counted' && monitor)
      ok(ended <= monitor.to, 'a counted failure is in its monitor period');
    if (verdict === 'late' && monitor) ok(ended > monitor.to, 'a late failure is after its monitor period');
  }
  if (update.to < now || update.transitions.at(-1)?.to === undefined) return;
  // No agent reports the end of a task that was given up with its node.
  const live = state
    .tasksOfService(update.serviceId)
    .filter(({ status }) => !isTerminal(status.state))
    .filter(
      ({ desiredState, nodeId }) =>
        desiredState <= TaskState.Running || state.get('node', nodeId)?.status.state !== 'down',
    );
  deepStrictEqual(
    bars
      .filter(({ ended }) => ended === undefined)
      .map(({ id, name, running }) => [id, name, running !== undefined])
      .sort(),
    live.map(({ id, slot, status }) => [id, `web.${slot}`, status.state === TaskState.Running]).sort(),
  );
  const updater = leader.leadership?.reactors?.replicated.updates.active.get(update.serviceId);
  if (updater === undefined || updater.slots.length === 0) return;
  const pass = update.passes.at(-1);
  deepStrictEqual([pass?.failed, pass?.slots], [updater.failedTasks.size, updater.slots.length]);
  for (const { id, verdict } of bars)
    if (updater.createdTasks.has(id)) strictEqual(verdict === 'counted', updater.failedTasks.has(id));
}

const images =
  'lab image soon --exit 1 --after 2s; lab image late --exit 1 --after 20s; lab image gone --missing';
const create = `${images}; docker service create -d --name web --replicas 4 app`;
const updateTo = (image: string, flags = '') => `docker service update -d --image ${image} ${flags} web`;
const updateLine = fc.oneof(
  {
    weight: 3,
    arbitrary: fc
      .tuple(
        fc.constantFrom('soon', 'late', 'gone', 'app:2'),
        fc.constantFrom('pause', 'rollback', 'continue'),
        fc.subarray([
          '--update-delay 7s',
          '--update-parallelism 2',
          '--update-order start-first',
          '--update-max-failure-ratio .3',
        ]),
      )
      .map(([image, action, flags]) =>
        updateTo(image, `--update-failure-action ${action} ${flags.join(' ')}`),
      ),
  },
  {
    weight: 1,
    arbitrary: fc.constantFrom(
      'docker service rollback -d web',
      'docker service scale -d web=3',
      `${updateTo('app:3', '--update-delay 5s')}; sleep 4; lab crash SELF`,
    ),
  },
);

test('the lanes are the tasks, and the past is shown as it was', inFullRun, async () => {
  const seen = new Set<string>();
  await fc.assert(
    fc.asyncProperty(
      fc.nat(999),
      fc.array(updateLine, { minLength: 2, maxLength: 3 }),
      async (seed, lines) => {
        const run = start(seed, 3, 1);
        const outline = (at: number) =>
          run.updates
            .at(at)
            .map(({ transitions, passes, lanes }) => [
              transitions,
              passes,
              lanes.map(({ tasks }) => tasks.map(({ id, running, ended }) => [id, running, ended])),
            ]);
        const past = new Map<number, unknown>();
        await play(run, create, 8);
        for (const line of lines) {
          await play(run, line, 0);
          for (const seconds of [6, 34]) {
            await play(run, 'true', seconds, () => checkLanes(run, run.updates.at(run.now)[0], seen));
            await run.advance(run.now + 1);
            past.set(run.now - 1, outline(run.now - 1));
          }
        }
        for (const [at, then] of past) deepStrictEqual(outline(at), then);
      },
    ),
    {
      numRuns: caseCount(30),
      examples: [
        [1, [updateTo('soon'), updateTo('late'), updateTo('soon', '--update-failure-action continue')]],
      ],
      endOnFailure: true,
    },
  );
  expect([...seen]).toEqual(expect.arrayContaining(['counted', 'late', 'ignored', 'unwatched']));
});

test('an automatic rollback is credited to the updater, and a manual one to the user', async () => {
  const run = start(1, 1, 1);
  const told = () =>
    run.timeline.marks.timelineEvents.filter(({ what }) =>
      ['scaled', 'updated', 'reconfigured', 'rolled-back'].includes(what),
    );
  await play(run, create, 8);
  await play(run, updateTo('soon', '--replicas 5 --update-failure-action rollback --update-delay 3s'), 60);
  expect(told()).toMatchObject([
    { what: 'scaled', to: 5 },
    { what: 'updated' },
    { what: 'rolled-back', by: 'updater', restored: { image: 'app:latest', replicas: 4 } },
  ]);
  expect(run.updates.at(run.now)[0]?.passes).toMatchObject([
    { isRollback: false, failed: 1, failureAction: 'rollback' },
    { isRollback: true, failed: 0 },
  ]);
  expect(run.updates.at(run.now)[0]?.transitions).toMatchObject([
    { to: 'updating', cause: 'update' },
    {
      to: 'rollback_started',
      cause: 'failures',
      failed: 1,
      slots: 4,
      task: expect.stringMatching(/^web\.\d$/),
    },
    { to: 'rollback_completed', cause: 'done' },
  ]);
  await play(run, `${updateTo('app:2')}; sleep 9; docker service rollback -d web`, 10);
  expect(told().at(-1)).toMatchObject({ what: 'rolled-back', by: 'user' });
  const bars = run.updates.at(run.now)[0]?.lanes.flatMap(({ tasks }) => tasks);
  // Each version keeps its number from update to update.
  expect(new Set(bars?.map(({ image, version }) => `${image} ${version}`))).toEqual(
    new Set(['app:latest 0', 'app:2 2']),
  );
});

test('a large service has lanes for the slots that are updated first', async () => {
  const run = start(1, 1, 1);
  await play(run, 'docker service create -d --name web --replicas 30 --update-parallelism 5 app', 8);
  await play(run, updateTo('app:2'), 60);
  const [update] = run.updates.at(run.now);
  expect(update?.lanes.map(({ tasks }) => tasks.map(({ version }) => version))).toEqual(
    Array(12).fill([0, 1]),
  );
  expect(update?.otherSlots).toBe(18);
});

test('a task that was lost with its machine has no bar in a later update', async () => {
  const run = start(1, 1, 1);
  await play(run, `${create}; sleep 8; lab crash worker1`, 50);
  await play(run, updateTo('app:2'), 60);
  const bars = run.updates.at(run.now)[0]?.lanes.map(({ tasks }) => tasks.map(({ version }) => version));
  expect(bars).toEqual(Array(4).fill([0, 1]));
});
