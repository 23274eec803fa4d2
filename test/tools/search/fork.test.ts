// What a fork takes over from its run, beside the world.

import { expect, test } from 'vitest';
import { hasFirstTask } from '../../../src/lab/observe/first-tasks.ts';
import { checkTest } from '../../../src/tools/run/check-test.ts';
import { planWorkload } from '../../../src/tools/run/plan-workload.ts';
import { forkOf } from '../../../src/tools/search/fork.ts';

test('a fork knows the tasks that have run before it, as a run from scratch does', async () => {
  const commands = ['docker service create --name web nginx', 'docker service scale web=0', 'lab wait 1m'];
  const workload = planWorkload({
    swarmlab: 'plan',
    version: 1,
    seed: '1',
    cluster: { managers: 1 },
    lines: [{ at: '0s', type: commands.join(' && ') }],
    until: '2m',
  });
  const { session } = (await checkTest({ workload, seed: '1' })).run;
  const fork = forkOf(session, 0) ?? expect.unreachable();
  const { swarm } = (await checkTest({ workload: fork, seed: '1' })).run.session;
  const { id } = swarm.state()?.findByName('service', 'web') ?? expect.unreachable();
  expect([hasFirstTask(session.swarm, id), hasFirstTask(swarm, id)]).toEqual([true, true]);
});
