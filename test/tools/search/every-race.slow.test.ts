// Every search forces every race of the table. The test makes each new leader meet all races, so it needs no workload
// for a particular one.

import { afterEach, expect, test, vi } from 'vitest';
import { reactors } from '../../../src/simulation/manager/reactors.ts';
import { type RaceName, raceNames, races } from '../../../src/simulation/model/races.ts';
import { holds, planOf, plans } from '../../../src/testing.ts';
import { inBothTiers, tierItems } from '../../support/tiers.ts';
import { check } from '../stack-check/checks.ts';
import { commandsOnScripts } from '../sweep/commands.ts';

afterEach(() => vi.restoreAllMocks());

/** @returns the races whose harmful side a run has taken. Chance never picks it. */
function meetAllRacesAfterElections(): ReadonlySet<RaceName> {
  const forced = new Set<RaceName>();
  const { start } = reactors.scheduler;
  vi.spyOn(reactors.scheduler, 'start').mockImplementation((context) => {
    for (const { spec } of context.store.list('service')) {
      for (const name of raceNames)
        if (context.race({ ...races[name], odds: { num: 0, den: 1 } }, spec.name)) forced.add(name);
    }
    return start(context);
  });
  return forced;
}

const { campaign, search } = commandsOnScripts('odds');
const setup = ['docker service create -q --name web app:1', "lab property 'has quorum within 2m'"];
const script = ['lab cluster --managers 3 --workers 0', ...setup];
const generated = plans({ managers: [3], workers: [0], setup, faults: { kinds: ['crash'], rounds: 1 } });
const written = planOf({ managers: 3, workers: 0 }, '1', [...setup, 'lab crash manager1; sleep 30']);
const stack = "services: { web: { image: shop/web, ports: ['80:80'] } }";

test.each<[string, () => Promise<unknown>]>(
  tierItems<[string, () => Promise<unknown>]>([
    ['a campaign', () => campaign(script, { seeds: ['1'], faultKinds: ['crash'], rounds: 1 })],
    ['a tolerance search', () => search(script)],
    ['`holds` with generated plans', () => holds().assert(generated, { numRuns: 1, seed: 1 })],
    ['`holds` with a written plan', () => holds()(written)],
    ['the stack check', () => check(stack, ['machine lost'], { managers: 3 })],
  ]),
)('%s forces each race', inBothTiers, async (_, runSearch) => {
  const forced = meetAllRacesAfterElections();
  await runSearch();
  expect(forced).toEqual(new Set(raceNames));
});
