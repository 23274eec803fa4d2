// The phases of periodic timers, in a swarm that the lab has formed and in a clone with a seed.

import { describe, expect, test } from 'vitest';
import { type CreatedLab, createLab } from '../../../src/index.ts';
import { kolmogorovSmirnov } from '../../support/distributions.ts';
import { caseSeeds, cases, inBothTiers, tierItems } from '../../support/tiers.ts';

const seeds = caseSeeds(100, 1000).map((seed) => seed + 1);

/** How long after a fault a condition becomes true, in seconds. */
function timeUntil(lab: CreatedLab, fault: () => void, condition: () => boolean): number {
  const start = lab.seconds;
  fault();
  lab.until('the reaction', condition);
  return lab.seconds - start;
}

const isDown = (lab: CreatedLab): boolean => lab.nodes().some(({ status }) => status === 'down');
const leaders = (lab: CreatedLab): string[] =>
  lab.raftState().flatMap(({ role, name }) => (role === 'leader' ? name : []));

const reactions: Record<string, (lab: CreatedLab) => number> = {
  'a crashed worker is marked down': (lab) =>
    timeUntil(
      lab,
      () => lab.crash('worker1'),
      () => isDown(lab),
    ),
  'a crashed leader is replaced': (lab) =>
    timeUntil(
      lab,
      () => lab.crash('manager1'),
      () => leaders(lab).length > 0,
    ),
  'an isolated leader steps down': (lab) =>
    timeUntil(
      lab,
      () => lab.isolate('manager1'),
      () => !leaders(lab).includes('manager1'),
    ),
};

describe.each(Object.entries(reactions))('%s', (name, reaction) => {
  // A random pause meets every timer in any phase by itself. Only the ticks of the managers need their own phases.
  test.each(tierItems([0, 2]))('after %i s as soon as after a long random pause', inBothTiers, (pause) => {
    // Only the phases of heartbeats need more than 30 seeds to show.
    const chosen = name.includes('worker') ? seeds : seeds.slice(0, cases(30, seeds.length));
    const sample = (first: number, wait: (lab: CreatedLab) => number) =>
      chosen.map((seed) => {
        const lab = createLab({ managers: 3, workers: 1, seed: first + seed });
        lab.wait(`${wait(lab)}ms`);
        return reaction(lab);
      });
    const later = sample(5_000, (lab) => 5_000 + lab.random('pause', 10_000));
    expect(
      kolmogorovSmirnov(
        sample(0, () => 1_000 * pause),
        later,
      ),
    ).toBeGreaterThan(0.001);
  });
});

test('the managers do not tick together', inBothTiers, () => {
  const fractions = seeds.slice(0, 40).map((seed) => {
    const lab = createLab({ managers: 3, workers: 0, seed });
    lab.crash('manager1');
    return Math.floor((lab.next('leader').seconds % 1) * 4);
  });
  expect(new Set(fractions).size).toBe(4);
});

test('no virtual time passes for the new phases', () => {
  // A single manager forms its swarm in the same time with every seed, and seed 1 draws no phases.
  const [inStep, lab] = [1, 2].map((seed) => createLab({ managers: 1, workers: 0, seed }));
  expect([lab?.seconds, lab?.clone({ seed: 3 }).seconds]).toEqual([inStep?.seconds, inStep?.seconds]);
});

test.each(['crash', 'isolate', 'pause'] as const)(
  'a clone keeps the heartbeats that `%s` has already missed',
  (fault) => {
    const lab = createLab({ managers: 1, workers: 1, seed: 2 });
    lab[fault]('worker1');
    lab.wait('1s');
    const times = [lab.clone(), lab.clone({ seed: 3 })].map((each) =>
      timeUntil(
        each,
        () => {},
        () => isDown(each),
      ),
    );
    expect(times[1]).toBeCloseTo(Number(times[0]), 1);
  },
);

test('the invariants hold for a fault just after the phases were drawn', inBothTiers, () => {
  for (const seed of seeds.slice(0, cases(6, 20))) {
    const lab = createLab({ managers: 3, workers: 1, seed, invariants: true, heartbeatTick: 1 + (seed % 3) });
    for (const each of [lab.clone({ seed: seed + 1 }), lab]) {
      each.crash(seed % 2 === 0 ? 'manager1' : 'worker1');
      each.wait('1m');
      expect(each.finish().passed).toBe(true);
    }
  }
});
