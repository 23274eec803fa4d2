// The ready commands of model-based tests.

import fc from 'fast-check';
import { type Lab, modelOf, type SwarmCommand, type SwarmModel, swarmCommands } from 'swarmlab/testing';
import { expect, test } from 'vitest';
import { runScenario } from '../../../src/index.ts';
import { assertScenario } from '../../support/brief-library.ts';
import { caseCount, inBothTiers, inFullRun } from '../../support/tiers.ts';

const cluster = { managers: 3, workers: 2 };
const ready = swarmCommands({ cluster, services: ['web'], images: ['web:1', 'web:2'] });

function scenarioOf(act: (lab: Lab, model: SwarmModel) => void, maxReplicasPerNode = 0) {
  const script = (lab: Lab) => {
    lab.service.create('web', { image: 'web:1', replicas: 2, maxReplicasPerNode });
    lab.untilConverged();
    act(lab, modelOf(lab));
  };
  return { title: 'Model', cluster, script };
}

const pasted = (steps: unknown) => (lab: Lab) => new Function('lab', String(steps))(lab);

test(
  'no command is refused, the model follows the swarm, and the printed steps repeat the run',
  inBothTiers,
  () => {
    const property = fc.property(
      fc.commands(ready, { maxCommands: 30, size: 'max' }),
      fc.nat(),
      (steps, seed) => {
        const settle = (lab: Lab) => {
          lab.repair();
          lab.wait('3m');
        };
        const scenario = scenarioOf((lab, model) => {
          fc.modelRun(() => ({ model, real: lab }), steps);
          settle(lab);
          for (const node of model.nodes.values()) node.hasFault = false;
          lab.expectEqual('the model', model, modelOf(lab));
        });
        const { failure, digest } = runScenario(scenario, { seed });
        expect(failure).toBeUndefined();
        const again = scenarioOf((lab) => {
          pasted(steps)(lab);
          settle(lab);
        });
        expect(runScenario(again, { seed }).digest).toBe(digest);
      },
    );
    fc.assert(property, { numRuns: caseCount(3, 100) });
  },
);

test(
  "a failure among the user's own commands shrinks to a few steps, which fail when they are pasted",
  inFullRun,
  async () => {
    const own: SwarmCommand = {
      check: () => true,
      run: (_, lab) => lab.untilConverged(),
      toString: () => 'lab.untilConverged()',
    };
    const { counterexample } = await fc.check(
      fc.asyncProperty(fc.commands([...ready, fc.constant(own)], { size: '+1' }), (steps) =>
        assertScenario(scenarioOf((real, model) => fc.modelRun(() => ({ model, real }), steps), 1)),
      ),
    );
    expect(String(counterexample).match(/lab\./g)?.length).toBeLessThanOrEqual(5);
    await expect(assertScenario(scenarioOf(pasted(counterexample), 1))).rejects.toThrow(
      /max replicas per node|its update waits for a lost web/,
    );
  },
);

test('a misspelled service is an error, not a command that never runs', inBothTiers, async () => {
  const steps = swarmCommands({ cluster, services: ['wbe'], kinds: ['rollback'] }).flatMap((each) =>
    fc.sample(each, 1),
  );
  await expect(
    assertScenario(scenarioOf((real, model) => fc.modelRun(() => ({ model, real }), steps))),
  ).rejects.toThrow('names wbe, but the model has web');
});
