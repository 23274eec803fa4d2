// The judge, on generated outcomes.

import fc from 'fast-check';
import { expect, test } from 'vitest';
import { outageTexts } from '../../../src/tools/sweep/evidence-text.ts';
import { judge } from '../../../src/tools/sweep/judge.ts';
import {
  held,
  type PropertyOutcome,
  type RunOutcome,
  type RunVerdict,
} from '../../../src/tools/sweep/outcome.ts';
import { seedsOfShard } from '../../../src/tools/sweep/shard.ts';
import { inBothTiers } from '../../support/tiers.ts';

const others: RunVerdict[] = [
  { verdict: 'violated', at: 1, cause: 'down' },
  { verdict: 'not tested', at: 1, cause: 'unknown' },
  { verdict: 'not judged', cause: 'stopped' },
];
const verdicts = fc.oneof(
  { weight: 12, arbitrary: fc.constant(held) },
  { weight: 1, arbitrary: fc.constantFrom(...others) },
);

const propertyOf = (property: string, operator: PropertyOutcome['operator']): fc.Arbitrary<PropertyOutcome> =>
  fc
    .tuple(
      verdicts,
      fc.constantFrom(undefined, 'exposed', 'missed', 'out of reach'),
      fc.boolean(),
      fc.array(fc.nat(9)),
    )
    .map(([verdict, exposure, wasTrue, outages]) => ({
      ...{ property, operator, within: 5, wasTrue, outages, sawFault: exposure !== undefined },
      ...(exposure && { exposure }),
      ...verdict,
    }));

const sweeps = fc
  .array(fc.tuple(propertyOf('a', 'always'), propertyOf('b', 'sometimes'), verdicts), {
    minLength: 1,
    maxLength: 5,
  })
  .map((runs) => {
    const faults = { total: 1, byKind: { crash: 1 }, leader: 0 };
    const outcomes = runs.map(
      ([a, b, workload], i): RunOutcome => ({ run: `${i}`, properties: [a, b], workload, faults }),
    );
    return { outcomes, plan: { runs: outcomes.map(({ run }) => run), isUnderFaults: true } };
  });

test('nothing holds once an outcome is removed', inBothTiers, () => {
  const seen = new Set();
  fc.assert(
    fc.property(sweeps, fc.nat(), ({ plan, outcomes }, i) => {
      seen.add(judge(plan, outcomes).verdict);
      const less = judge(plan, outcomes.toSpliced(i % outcomes.length, 1));
      expect([less, less.workload, ...less.properties].map(({ verdict }) => verdict)).not.toContain('held');
    }),
    { numRuns: 500 },
  );
  expect(seen.size).toBe(3);
});

test('the order, the sharding and the repetition of outcomes do not matter', inBothTiers, () => {
  fc.assert(
    fc.property(sweeps, fc.integer({ min: 1, max: 4 }), ({ plan, outcomes }, of) => {
      const shards = Array.from({ length: of }, (_, i) => seedsOfShard(plan.runs, { number: of - i, of }));
      const merged = shards.flatMap((runs) => outcomes.filter(({ run }) => runs.includes(run)).toReversed());
      expect(judge(plan, [...merged, ...outcomes.slice(0, 1)])).toEqual(judge(plan, outcomes));
    }),
    { numRuns: 300 },
  );
});

test(
  'a property holds exactly if every run has held it, and one has exposed it or no target can',
  inBothTiers,
  () => {
    fc.assert(
      fc.property(sweeps, ({ plan, outcomes }) => {
        const runs = outcomes.flatMap(({ properties }) => properties.slice(0, 1));
        const exposures = new Set(runs.flatMap(({ exposure }) => exposure ?? []));
        const hasEvidence = exposures.has('exposed') || [...exposures].join() === 'out of reach';
        const expected = hasEvidence && runs.every(({ verdict }) => verdict === 'held');
        expect(judge(plan, outcomes).properties[0]?.verdict === 'held').toBe(expected);
      }),
      { numRuns: 500 },
    );
  },
);

test.each([
  [1, '1 of 10 outages over the limit (median 5s, 90% within 9s)', 5],
  [5, '5 of 10 outages over the limit (median 5s, 90th percentile over the limit)', 5],
  [6, '6 of 10 outages over the limit (median over the limit, 90th percentile over the limit)', 15],
  [10, '10 outages over the limit', 15],
])('the percentiles count the %i of 10 outages that exceeded their limit', (violated, text, median) => {
  const outcomes = Array.from({ length: 10 }, (_, i): RunOutcome => {
    const observed = {
      property: 'a',
      operator: 'always',
      within: 15e6,
      wasTrue: true,
      sawFault: false,
    } as const;
    const property: PropertyOutcome =
      i < 10 - violated
        ? { ...observed, ...held, outages: [(i + 1) * 1e6] }
        : { ...observed, verdict: 'violated', at: 1, cause: 'down', outages: [] };
    return { run: `${i}`, properties: [property], workload: held };
  });
  const { properties } = judge({ runs: outcomes.map(({ run }) => run), isUnderFaults: false }, outcomes);
  expect(properties).toMatchObject([
    { outages: 10 - violated, overLimit: violated, recovery: { median: median * 1e6 } },
  ]);
  expect(properties.flatMap((each) => outageTexts(each, 'seed', 'seed'))).toEqual([text]);
});
