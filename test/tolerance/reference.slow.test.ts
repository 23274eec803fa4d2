// The answers of a search, against a closed form and against a loop that starts every set from scratch.

import fc from 'fast-check';
import { expect, test } from 'vitest';
import { isProperSubset, setsOf } from '../../src/base/subsets.ts';
import { checkSubject } from '../../src/run/check-test.ts';
import { fromSchedule } from '../../src/session/faults/injector.ts';
import { tolerance } from '../../src/testing.ts';
import { prepareSearch } from '../../src/tolerance/prepare.ts';
import { temporaryFolder } from './files.ts';
import { naiveLoop } from './naive.ts';

const { write } = temporaryFolder();

test.each([1, 2, 3, 4, 5, 6, 7])('%i managers keep their quorum without any minority', async (managers) => {
  const file = write('quorum.sh', `lab cluster --managers ${managers} --workers 0`);
  const minority = Math.floor((managers - 1) / 2);
  const names = Array.from({ length: managers }, (_, i) => `manager${i + 1}`);
  expect(await tolerance(file, { properties: ['has quorum'], upTo: managers, seeds: ['1'] })).toMatchObject({
    tolerates: minority,
    minimalFailures: [...setsOf(names, minority + 1)],
    complete: true,
  });
});

const placements = [
  '',
  '--constraint node.role==worker',
  '--constraint node.hostname==worker1',
  '--replicas-max-per-node 1',
];
const swarms = fc.record({
  managers: fc.constantFrom(1, 3),
  workers: fc.integer({ min: 2, max: 3 }),
  replicas: fc.integer({ min: 1, max: 3 }),
  placement: fc.constantFrom(...placements),
  detach: fc.constantFrom('-d', '-q'),
  seed: fc.nat(1_000).map(String),
});

test.each([
  [true, ['has quorum within 15s', 'web.running >= 1 within 22s', 'never db.running < 1 within 1m']],
  [true, ['eventually all converged within 1m', 'web.running >= 1']],
  [false, ['web responds within 20s', 'db keeps its data']],
])('generated swarms have the answers of the naive loop (forked: %s): %j', async (isForked, properties) => {
  const verdicts = new Set();
  const agrees = fc.asyncProperty(
    swarms,
    async ({ managers, workers, replicas, placement, detach, seed }) => {
      const file = write(
        'generated.sh',
        `lab cluster --managers ${managers} --workers ${workers}`,
        'docker service create -q --name db --mount src=data,dst=/var/lib/postgresql/data postgres:17',
        `docker service create ${detach} --name web -p 80:80 --replicas ${replicas} ${placement} nginx`,
      );
      const options = { properties, upTo: 2, seeds: [seed] };
      const { plan, runner } = await prepareSearch(file, options);
      expect((await runner.baseline(seed)).fork !== undefined).toBe(isForked);
      const runs = await naiveLoop(file, properties, plan);
      for (const { property, counterexamples, sets } of (await tolerance(file, options)).properties) {
        const failing = runs.flatMap(({ set, failures }) =>
          failures.filter(({ promise }) => promise === property).map(({ at }) => ({ set, at })),
        );
        const isMinimal = ({ set }: { set: readonly string[] }) =>
          !failing.some((other) => isProperSubset(other.set, set));
        expect(counterexamples.map(({ set, at }) => ({ set, at }))).toEqual(failing.filter(isMinimal));
        const held = runs.filter((run) => isMinimal(run) && !failing.some(({ set }) => set === run.set));
        expect(
          sets.filter(({ verdict }) => verdict === 'held').map(({ set, recoveries }) => [set, recoveries]),
        ).toEqual(
          held.map(({ set, results }) => {
            const { outages = [], disruptions = [] } = results.find(({ text }) => text === property) ?? {};
            const longest = Math.max(
              0,
              ...[...outages, ...disruptions].map(({ from, to = from }) => to - from),
            );
            // An outage may outlast the disruption that it overlaps by one request.
            return [
              set,
              [
                disruptions.length > 0
                  ? expect.toSatisfy((time) => time >= longest && time < longest + 2.1e6)
                  : longest,
              ],
            ];
          }),
        );
        for (const { verdict } of sets) verdicts.add(verdict);
      }
    },
  );
  await fc.assert(agrees, { seed: 1, numRuns: 3, endOnFailure: true });
  expect(verdicts).toEqual(new Set(['held', 'violated']));
});

test('a run from the fork has the events of one from scratch', async () => {
  const file = write('fork.sh', 'docker service create -d --name web --replicas 4 nginx');
  const { runner } = await prepareSearch(file, { seeds: ['7'] });
  const { fork, start } = await runner.baseline('7');
  const crash = (at: number) => ({
    seed: '7',
    faults: fromSchedule({ faults: [{ kind: 'crash', targets: ['manager1', 'worker2'], start: at }] }),
  });
  const scratch = await checkSubject(runner.subject, crash(start));
  const forked =
    fork && (await checkSubject({ ...runner.subject, workload: fork, properties: [] }, crash(0)));
  expect(forked?.run.session.swarm.world.digest).toBe(scratch.run.session.swarm.world.digest);
});

test('a workload that leaves something running is not forked', async () => {
  const file = write(
    'load.sh',
    'docker service create -q --name web -p 80:80 nginx',
    'docker events > /dev/null &',
    'sleep 1',
  );
  const { runner } = await prepareSearch(file, { seeds: ['1'] });
  expect((await runner.baseline('1')).fork).toBeUndefined();
});
