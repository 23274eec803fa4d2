// Scripts that create the swarm, and machines that join it.

import { mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { inProcess } from '../../apps/cli/in-process.ts';
import { runWith } from '../../lab/shell/run.ts';
import { inFullRun } from '../../support/tiers.ts';

const setup = `docker swarm init > /dev/null
ssh worker1 docker swarm join --token "$(docker swarm join-token -q worker)" manager1:2377
echo "nodes: $(docker node ls -q | wc -l)"
`;

async function swarmlab(command: string, script: string, ...flags: string[]) {
  const cwd = mkdtempSync(join(tmpdir(), 'swarmlab-fresh-'));
  writeFileSync(join(cwd, 'setup.sh'), script);
  const { code: status, out: stdout, err: stderr } = await inProcess([command, 'setup.sh', ...flags], cwd);
  return { status, all: `${stdout}${stderr}` };
}

test('--fresh starts a script on machines that are in no swarm', async () => {
  expect(await swarmlab('run', setup, '--fresh', '--strict')).toEqual({
    status: 0,
    all: expect.stringMatching(/^nodes: 2$/m),
  });
});

test('without --fresh, a caveat names the flag, unless the script has left the swarm itself', async () => {
  expect(await swarmlab('run', setup, '--strict')).toEqual({
    status: 1,
    all: expect.stringContaining('--fresh'),
  });
  const { notSimulated = [] } = await runWith('docker swarm leave -f; docker swarm init; docker swarm init');
  expect(notSimulated).toEqual([]);
});

test(
  'a campaign starts on new machines too, and so does the command that repeats a failure',
  inFullRun,
  async () => {
    const script = `${setup}docker service create -d --name web --constraint node.hostname==worker1 nginx
    lab wait converged web; lab property 'web.running >= 1 within 20s'`;
    const { status, all } = await swarmlab(
      'campaign',
      script,
      '--fresh',
      '--seeds',
      '1',
      '--fault-kinds',
      'crash',
    );
    expect(all).toMatch(/swarmlab run .*--fresh/);
    expect(status).toBe(1);
  },
);

test.each(['1', '2', '3'])('the next line can name a node that was added, with seed %s', async (seed) => {
  const script = 'lab node add late1 --role worker >/dev/null; docker node update --label-add a=b late1';
  expect((await runWith(script, {}, { seed })).all).toBe('late1\n');
});

test('a script that fails before it has created the swarm is not told of a lost quorum', async () => {
  expect(await swarmlab('run', 'false', '--fresh')).toEqual({
    status: 1,
    all: expect.not.stringContaining('quorum'),
  });
});
