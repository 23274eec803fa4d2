// The repair of an injected fault leaves what the workload has set, however its line was written.

import { expect, test } from 'vitest';
import { planOf } from '../../../src/apps/testing/generators.ts';
import { fromSchedule } from '../../../src/lab/session/faults/injector.ts';
import { parseSchedule } from '../../../src/lab/session/faults/schedule.ts';
import { planWorkload } from '../../../src/tools/run/plan-workload.ts';
import { runTest } from '../../../src/tools/run/test.ts';

async function sessionAfter(fault: string, line: string) {
  const workload = planWorkload(
    planOf({ managers: 1, workers: 1 }, '1', ['lab faults begin; sleep 5', line]),
  );
  const faults = fromSchedule(parseSchedule('faults', `${fault} at 1s for 20s`));
  return (await runTest({ workload, seed: '1', faults })).session;
}

test.each([
  ['sleep 1; lab registry down', true],
  ['state=down; lab registry $state', true],
  ['lab image web:2', false],
])('after `%s` the registry stays down: %s', async (line, isDown) => {
  expect((await sessionAfter('registry', line)).swarm.isRegistryDown).toBe(isDown);
});

test.each([
  ['flag=availability; docker node update --$flag drain --label-add a=b worker1', 'drain'],
  ['docker node update --label-add a=b worker1 # without --availability', 'active'],
])('after `%s` the node is in %s', async (line, availability) => {
  expect((await sessionAfter('drain worker1', line)).inspector.nodes()[1]).toMatchObject({ availability });
});
