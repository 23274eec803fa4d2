// The background jobs of a setup go on while its program or client runs.

import { holds, plans, type ServedSwarm } from 'swarmlab/testing';
import { describe, expect, test } from 'vitest';
import { hasDocker, scratch } from './scratch.ts';

describe.runIf(hasDocker)('beside a program', () => {
  const setup =
    "lab property 'eventually web.running >= 1 within 1m'\n(sleep 20; docker service scale -d web=0) &";
  const watch = 'until docker service ls | grep /0; do :; done';

  test.each([
    [watch, 'web.running >= 1 within 1m: violated'],
    [`${watch}; docker service scale -d web=1`, '1 passed'],
  ])('a watcher has something to react to: %s', async (script, text) => {
    const { out } = await scratch(setup).campaign(script, { timeout: '20s' });
    expect(out).toContain(text);
    expect(out).not.toContain('background job');
  });

  test('a job that comes too late is reported', async () => {
    const { out } = await scratch('(sleep 5h; docker service rm web) &').campaign('docker service ls');
    expect(out).toContain('a background job of the setup had not ended');
  });
});

test('the jobs of typed lines go on beside a function, in manual time', async () => {
  const seen: string[] = [];
  const client = async (swarm: ServedSwarm): Promise<void> => {
    for (const time of ['1s', '10m']) {
      await swarm.sleep(time);
      seen.push((await swarm.run('docker config ls --format {{.Name}}')).stdout);
    }
  };
  const setup = ['(sleep 5m; echo x | docker config create late -) &'];
  const replay = { seed: '1', managers: 1, workers: 0, faults: 'crash manager1 at 5s for 1s' };
  await holds('all converged').assert(plans({ setup, client, replay }), { numRuns: 1 });
  expect(seen.slice(0, 2)).toEqual(['', 'late\n']);
});
