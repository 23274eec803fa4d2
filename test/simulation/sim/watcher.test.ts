// A watcher can limit the messages and timers that it is told about.

import fc from 'fast-check';
import { expect, test } from 'vitest';
import type { SimEvent } from '../../../src/simulation/sim/event.ts';
import { World } from '../../../src/simulation/sim/world.ts';
import { planEnd, plans, seeds } from './plans.ts';
import { type Toy, toy } from './toy.ts';

test('a watcher with `handledKinds` gets those kinds, and every fault and command', () => {
  let [chosen, skipped] = [0, 0];
  fc.assert(
    fc.property(plans, seeds, (plan, seed) => {
      const world = new World<Toy>(toy, seed);
      const [all, some]: [SimEvent<Toy>[], SimEvent<Toy>[]] = [[], []];
      world.watch({ handled: (event) => all.push(event) });
      world.schedule(plan);
      // It is added late, when the world has already listed the watchers of some kinds.
      world.runUntil(planEnd / 4);
      all.length = 0;
      world.watch({ handledKinds: ['beat'], handled: (event) => some.push(event) });
      world.runUntil(planEnd);
      const isWanted = ({ kind, body }: SimEvent<Toy>) =>
        kind === 'fault' || kind === 'command' || body.kind === 'beat';
      expect(some).toEqual(all.filter(isWanted));
      chosen += some.filter(({ body }) => body.kind === 'beat').length;
      skipped += all.length - some.length;
    }),
    { numRuns: 10, seed: 1 },
  );
  expect(Math.min(chosen, skipped)).toBeGreaterThan(0);
});
