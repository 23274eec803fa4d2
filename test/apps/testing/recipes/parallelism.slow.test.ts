import * as fc from 'fast-check';
import { createLab } from 'swarmlab';
import { test } from 'vitest';

const count = (max: number) => fc.integer({ min: 1, max });

test('an update takes down at most `parallelism` tasks', () => {
  const property = fc.property(fc.nat(), count(8), count(3), (seed, replicas, parallelism) => {
    const lab = createLab({ managers: 1, workers: 3, seed });
    lab.service.create('web', { image: 'web:1', replicas, update: { parallelism } });
    lab.untilConverged();
    lab.invariant('the other tasks run', () => lab.alive('web').length >= replicas - parallelism);
    lab.service.update('web', { image: 'web:2' });
    lab.untilUpdate('web', 'completed');
    lab.finish();
  });
  fc.assert(property, { numRuns: 30 });
}, 60_000);
