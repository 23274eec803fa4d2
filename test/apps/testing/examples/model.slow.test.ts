import * as fc from 'fast-check';
import { assertScenario, type Lab, modelOf, swarmCommands } from 'swarmlab/testing';
import { expect, test } from 'vitest';

const cluster = { managers: 3, workers: 3 };
const commands = fc.commands(swarmCommands({ cluster, services: ['web'] }));

test('the swarm runs as many replicas as the model', async () => {
  const property = fc.asyncProperty(commands, (steps) => {
    const script = (lab: Lab): void => {
      lab.service.create('web', { image: 'nginx', replicas: 5 });
      lab.untilConverged();
      const model = modelOf(lab);
      fc.modelRun(() => ({ model, real: lab }), steps);
      lab.wait('5m');
      expect(lab.running('web').length).toBe(model.services.get('web')?.replicas);
    };
    return assertScenario({ title: 'Replicas', cluster, script });
  });
  await fc.assert(property, { numRuns: 30 });
}, 60_000);
