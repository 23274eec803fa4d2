// Event logs are recorded from the first request on, and recovered by a replay up to there.

import { expect, test } from 'vitest';
import { runWith } from '../../lab/shell/run.ts';
import { inFullRun } from '../../support/tiers.ts';

const steps = [
  'lab cluster --managers 1 --workers 1',
  'docker network create -d overlay --attachable back',
  'docker service create -d --name web --network back --replicas 2 --health-cmd true --health-interval 9s nginx',
  'docker run -d --name one --network back -v data:/data nginx',
  'docker run --name two alpine echo attached',
  'docker exec one sleep 8 & sleep 3',
  'docker restart one & sleep 0.001',
  'lab node add late; docker --context late run -d nginx',
  'lab crash worker1; sleep 20; lab restart worker1; sleep 5',
  'docker service rm web; docker stop one; sleep 15',
];

/** The final logs of all engines, in a run that first asks for events after `asked` steps. */
async function logs(asked: number, script = steps): Promise<string> {
  const { out } = await runWith(`
    {
      ${script.toSpliced(asked, 0, 'docker events --until 0s &').join('\n')}
    } > /dev/null
    for host in manager1 worker1 late; do docker --context $host events --since 0 --until 0s; done`);
  return out;
}

test('the logs do not depend on when a client first asks for events', inFullRun, async () => {
  const recorded = await logs(1);
  for (const action of [
    'container attach',
    'exec_die',
    'container restart',
    'execDuration',
    'service remove',
  ])
    expect(recorded).toContain(action);
  for (let asked = 2; asked <= steps.length; asked++) expect(await logs(asked), `${asked}`).toBe(recorded);
});

test('a loaded world has only the events since it was loaded', async () => {
  const script = steps.toSpliced(4, 0, 'lab fork here; lab load-world here');
  const recorded = await logs(5, script);
  expect(recorded).not.toContain('service create');
  expect(recorded).toContain('service remove');
  expect(await logs(script.length, script)).toBe(recorded);
});
