// The generators of swarmlab/testing deliver what their options say.

import fc from 'fast-check';
import { clusters, faults, type PlanOptions, plans } from 'swarmlab/testing';
import { describe, expect, test } from 'vitest';
import { type ClusterRequest, namesOf } from '../../../src/lab/setup/cluster.ts';
import { failedCommandsOf } from '../../tools/campaign/harness.ts';

const sample = <T>(arbitrary: fc.Arbitrary<T>, numRuns = 300) => fc.sample(arbitrary, { numRuns, seed: 1 });

/** The second group of a partition or a one-way cut, which is not hit. */
const otherSide = /(?<=lab (?:partition|cut) \S+) \S+/g;

/** The machines that each round hits. */
const roundsOf = (lines: readonly string[]) =>
  lines
    .filter((line) => !line.startsWith('lab repair'))
    .map((line) => [...new Set(line.replace(otherSide, '').match(/\b(?:manager|worker)\d+/g))]);

const planRounds = (options: PlanOptions) =>
  sample(plans(options)).map(({ lines }) => roundsOf(lines.map(({ type }) => type)));

const longest = (lists: readonly (readonly unknown[])[]) => Math.max(...lists.map(({ length }) => length));
const managersOf = (round: readonly string[]) => round.filter((name) => name.startsWith('manager'));

describe('the machines that are hit', () => {
  test.each<[ClusterRequest, number | undefined]>([
    [{ managers: 3, workers: 150 }, undefined],
    [{ managers: 7 }, undefined],
    [{ managers: 1 }, undefined],
    [{ managers: 2 }, undefined],
    [{ managers: 1, workers: 1 }, 1],
  ])('are all of %j (concurrent: %s)', (cluster, concurrent) => {
    const lines = sample(faults(cluster, concurrent === undefined ? {} : { concurrent }), 1_000);
    expect(new Set(lines.flatMap(roundsOf).flat())).toEqual(
      new Set(namesOf(cluster).map(({ name }) => name)),
    );
  });

  test('by default leave the managers their quorum', () => {
    expect(
      longest(
        planRounds({ managers: [5], workers: [20] })
          .flat()
          .map(managersOf),
      ),
    ).toBe(2);
    expect(new Set(planRounds({ managers: [1], workers: [1] }).flat(2))).toEqual(new Set(['worker1']));
  });

  test('are not those that are off', () => {
    const lines = sample(faults({ managers: 3, workers: 2, nodes: { worker1: { off: true } } }));
    expect(lines.flatMap(roundsOf).flat()).not.toContain('worker1');
  });
});

test.each([1, 2, 3, 4])('every plan of %i managers has a fault', (managers) => {
  for (const rounds of planRounds({ managers: [managers], workers: [0, 1, 2] }))
    expect(rounds.flat().length).toBeGreaterThan(0);
});

test.each([1, 3, 30])('rounds: %i is reached and not exceeded', (rounds) => {
  expect(longest(planRounds({ faults: { rounds } }))).toBe(rounds);
});

test.each([
  [3, 0, { concurrent: 3 }, 3],
  [3, 2, { concurrent: 1 }, 1],
  [5, 15, { concurrent: 20 }, 20],
  [3, 2, { concurrent: Number.POSITIVE_INFINITY }, 5],
  [3, 4, {}, 3],
  [3, 40, {}, 5],
])('%i managers and %i workers with %j have up to %i faults at once', (managers, workers, options, max) => {
  expect(longest(planRounds({ managers: [managers], workers: [workers], faults: options }).flat())).toBe(max);
});

test('the kind `cut` isolates a machine after the setup', () => {
  const setup = ['docker node ls'];
  const usual = sample(plans({ setup, faults: { kinds: ['cut'], concurrent: 4 } }), 10);
  for (const { lines } of usual)
    expect(lines.map(({ type }) => type).join('\n')).toMatch(/^docker node ls\nlab isolate /);
});

test.each([1, 2, 3])('a failure shrinks to the one fault that causes it (seed %i)', (seed) => {
  const property = fc.property(
    plans({ workers: [8, 20], faults: { rounds: 10, concurrent: 8 } }),
    ({ lines }) => lines.every(({ type }) => !type.includes('lab pause manager')),
  );
  const [plan] = fc.check(property, { seed }).counterexample ?? [];
  expect(plan).toMatchObject({
    seed: '0',
    cluster: { managers: 3, workers: 8 },
    lines: [{ type: 'lab pause manager1' }, { type: 'lab repair; lab wait converged || true' }],
  });
});

test('no generated command fails, even after all machines were hit', async () => {
  const setup = ['docker service create --name web --replicas 2 nginx'];
  const swarms = plans({ managers: [1, 2, 3], workers: [0, 1], setup, faults: { concurrent: 4 } });
  for (const plan of sample(swarms, 20)) expect((await failedCommandsOf(plan)).failed).toEqual([]);
});

// As from JavaScript, where no compiler checks the options.
test.each([
  [
    '{"faults":{"kinds":[]}}',
    'plans.faults.kinds is empty: list at least one value, or leave the option out',
  ],
  [
    '{"faults":{"kinds":["crahs"]}}',
    /^plans\.faults\.kinds\[0\] must be crash, .* or torn-write, not "crahs"/,
  ],
  ['{"faults":{"concurrent":0}}', /concurrent must be .* not 0: for a plan without faults, use planOf\(\)$/],
  ['{"faults":{"rounds":0}}', /rounds must be .* not 0: for a plan without faults, use planOf\(\)$/],
  ['{"faults":{"rounds":1.5}}', 'plans.faults.rounds must be a whole number from 1 to 10000, not 1.5'],
  ['{"faults":{"round":2}}', 'plans.faults has no option round; did you mean rounds?'],
  ['{"setup":"docker ps"}', /^plans\.setup must be an array/],
  ['{"kinds":["crash"]}', /^plans has no option kinds/],
  ['{"managers":"3"}', /^plans\.managers must be an array/],
  ['{"managers":[0]}', 'plans.managers[0] must be a whole number from 1 to 10000, not 0'],
  ['{"workers":[]}', /^plans\.workers is empty/],
])('plans(%s) is rejected', (options, message) => {
  expect(() => plans(JSON.parse(options))).toThrow(message);
});

test('clusters and faults check their options too', () => {
  expect(() => clusters({ workers: [-1] })).toThrow('clusters.workers[0] must be a whole number from 0');
  expect(() => faults({ managers: 0 })).toThrow('cluster.managers is 0');
  expect(() => faults({ managers: 3 }, { kinds: [] })).toThrow('faults.kinds is empty');
  expect(() => faults({ managers: 1, nodes: { manager1: { off: true } } })).toThrow('every machine');
});
