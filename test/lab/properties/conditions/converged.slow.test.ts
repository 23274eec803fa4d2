import { expect, test } from 'vitest';
import { runWith } from '../../shell/run.ts';

test.each(['converged web', 'converged', 'all converged'])(
  'a fault ends the start-up of "always %s"',
  async (condition) => {
    const start = `docker service create -d --name web --replicas 6 nginx; lab property 'always ${condition} within 1s'`;
    expect((await runWith(start)).passed).toBe(true);
    expect((await runWith(`${start}; lab crash manager2`)).passed).toBe(false);
  },
);

const pause = 'docker node update --availability pause worker1';
const create = 'docker service create -d --name agent --mode global nginx; sleep 20';

test.each([
  [`${pause}; ${create}`, true],
  [`${create}; ${pause}`, true],
  [`${create}; ${pause}; lab crash worker1`, false],
])('R-O49: a paused node needs only the global task that it has: %s', async (script, passed) => {
  expect(await runWith(`${script}; lab expect converged agent`)).toMatchObject({ passed });
});
