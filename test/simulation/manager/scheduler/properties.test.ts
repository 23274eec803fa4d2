// What must hold for any swarm: nothing is over-committed, and every node is explained once.

import fc from 'fast-check';
import { expect, test } from 'vitest';
import { inBothTiers } from '../../../support/tiers.ts';
import { plans, run, violations } from './plan.ts';

test('nothing is over-committed, and an explanation counts every node once', inBothTiers, () => {
  fc.assert(
    fc.property(plans, (drawn) => {
      expect(violations(run(drawn))).toEqual([]);
    }),
  );
});

test('a new leader rebuilds the state of the old one', inBothTiers, () => {
  fc.assert(
    fc.property(plans, (drawn) => {
      const swarm = run(drawn);
      const view = () =>
        [...swarm.state().nodes.values()].map(
          ({ node: { id }, active, memoryBytes, nanoCpus, hostPorts }) => ({
            id,
            active,
            memoryBytes,
            nanoCpus,
            hostPorts: [...hostPorts].sort(),
          }),
        );
      const before = view();
      swarm.restart();
      expect(view()).toEqual(before);
    }),
  );
});

test('state is plain data', inBothTiers, () => {
  fc.assert(
    fc.property(plans, (drawn) => {
      const state = run(drawn).state();
      expect(structuredClone(state)).toEqual(state);
    }),
    { numRuns: 20 },
  );
});
