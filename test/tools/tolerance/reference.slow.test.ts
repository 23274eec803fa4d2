// The answers of a search, against a closed form and against a loop that starts every set from scratch.

import fc from 'fast-check';
import { expect, test } from 'vitest';
import { isProperSubsequence, setsOf } from '../../../src/lab/base/subsets.ts';
import { scheduleText } from '../../../src/lab/session/faults/schedule.ts';
import { caseOf } from '../../../src/tools/search/case.ts';
import { runsOf, setsIn } from '../../../src/tools/search/cases/named-sets.ts';
import { outcomeOf, type RunOutcome } from '../../../src/tools/sweep/outcome.ts';
import { readRunName } from '../../../src/tools/sweep/run-name.ts';
import { Sweep } from '../../../src/tools/sweep/sweep.ts';
import { answerOf } from '../../../src/tools/tolerance/answer.ts';
import { prepareSearch } from '../../../src/tools/tolerance/prepare.ts';
import { EverySet } from '../../../src/tools/tolerance/search.ts';
import { tolerance } from '../../support/brief-library.ts';
import { caseCount, cases, inBothTiers, tierItems } from '../../support/tiers.ts';
import { temporaryFolder } from './files.ts';
import { fromScratch } from './naive.ts';

const { write } = temporaryFolder();

test.each(cases([1, 2, 3], [4, 5, 6, 7]))(
  '%i managers keep their quorum without any minority',
  inBothTiers,
  async (managers) => {
    const file = write('quorum.sh', `lab cluster --managers ${managers} --workers 0`);
    const minority = Math.floor((managers - 1) / 2);
    const names = Array.from({ length: managers }, (_, i) => `manager${i + 1}`);
    expect(await tolerance(file, { properties: ['has quorum'], upTo: managers, seeds: ['1'] })).toMatchObject(
      {
        tolerates: minority,
        minimalFailures: [...setsOf(names, minority + 1)],
        complete: true,
      },
    );
  },
);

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

const counted = ['has quorum within 15s', 'web.running >= 1 within 22s', 'never db.running < 1 within 1m'];
const measured = ['web responds within 20s', 'web.success >= 50% over 20s', 'db keeps its data'];

function generated({ managers, workers, replicas, placement, detach }: Record<string, string | number>) {
  return write(
    'generated.sh',
    `lab cluster --managers ${managers} --workers ${workers}`,
    'docker service create -q --name db --mount src=data,dst=/var/lib/postgresql/data -e POSTGRES_PASSWORD=example postgres:17',
    `docker service create ${detach} --name web -p 80:80 --replicas ${replicas} ${placement} nginx`,
  );
}

test.each(
  tierItems([
    [counted, 'crash', false],
    [['eventually all converged within 1m', 'web.running >= 1'], 'crash', false],
    [measured, 'crash', false],
    [[...counted, 'web responds within 2m'], 'reboot', true],
    [['has quorum within 2m', 'web.success >= 1% over 2m'], 'isolate', true],
  ] as const),
)(
  'a run from a fork is the one that its replay command makes: %j, %s',
  inBothTiers,
  async (properties, fault, inTurn) => {
    const agrees = fc.asyncProperty(swarms, fc.nat(), async (swarm, offset) => {
      const options = { properties, fault, inTurn, upTo: 2, seeds: [swarm.seed] };
      const { plan, runner } = await prepareSearch(generated(swarm), options);
      expect((await runner.baseline(swarm.seed)).fork).toBeDefined();
      const runs = [...setsIn(plan)].flatMap((set) => runsOf(plan, set));
      for (const { name } of runs.filter((_, i) => (i + offset) % Math.ceil(runs.length / 4) === 0)) {
        const { seed, faults } = readRunName(name);
        // The first run leaves the forks of a sequence.
        await runner.check(caseOf(seed, faults));
        const forked = await runner.check(caseOf(seed, faults));
        const schedule = scheduleText(forked.run.session.faults.schedule);
        const scratch = await fromScratch(runner.subject, { run: name, schedule });
        expect(forked.run.session.swarm.world.digest, name).toBe(scratch.run.session.swarm.world.digest);
        expect(outcomeOf(name, forked).properties).toEqual(outcomeOf(name, scratch).properties);
      }
    });
    await fc.assert(agrees, { numRuns: caseCount(1, 3), endOnFailure: true });
  },
);

test.each(tierItems([false, true]))(
  'the minimal failures are those of a loop that skips nothing (in turn: %s)',
  inBothTiers,
  async (inTurn) => {
    const verdicts = new Set();
    const properties = ['has quorum within 1m', 'web.running >= 1', 'db keeps its data'];
    const agrees = fc.asyncProperty(swarms, async (swarm) => {
      const options = { properties, inTurn, upTo: 2, seeds: [swarm.seed] };
      const file = generated({ ...swarm, workers: 2 });
      const prepared = await prepareSearch(file, options);
      // The loop takes no closer look.
      const [plan, runner] = [{ ...prepared.plan, closerSeeds: [] }, prepared.runner];
      const answer = answerOf(plan, await new Sweep(new EverySet({ ...prepared, plan })).runAll());
      const runs: { set: readonly string[]; outcome: RunOutcome }[] = [];
      for (const set of setsIn(plan))
        for (const { seed, faults } of runsOf(plan, set))
          runs.push({ set, outcome: await runner.run(caseOf(seed, faults)) });
      for (const [i, { minimalFailures, sets }] of answer.properties.entries()) {
        const failing = runs
          .filter(({ outcome }) => outcome.properties[i]?.verdict === 'violated')
          .map(({ set }) => set);
        const minimal = failing.filter((set) => !failing.some((other) => isProperSubsequence(other, set)));
        expect(minimalFailures).toEqual([...new Set(minimal)]);
        for (const { verdict } of sets) verdicts.add(verdict);
      }
    });
    await fc.assert(agrees, { numRuns: caseCount(1, 2), endOnFailure: true });
    expect(verdicts).toEqual(new Set(['held', 'violated']));
  },
);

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
