// The workload of the large scenario, at a small size.

import { expect, test } from 'vitest';
import { workload } from '../../sim-scenarios/large/swarm3k.ts';
import { runScenario } from '../../src/tools/run/scenario.ts';

test.each([false, true])('the Swarm3K workload passes with 7 workers (overlay: %s)', (overlay) => {
  const scenario = workload({ workers: 7, tasks: 60, services: 3, overlay });
  const { failure, assertions } = runScenario(scenario, { seed: '1', invariants: true });
  expect({ failure, assertions }).toEqual({ failure: undefined, assertions: 3 });
});
