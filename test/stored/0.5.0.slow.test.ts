// The files that release 0.5.0 wrote.

import { spawnSync } from 'node:child_process';
import { expect, test } from 'vitest';
import { needs } from '../support/installed.ts';
import { inFullRun } from '../support/tiers.ts';
import { filesOf } from './files.ts';

const { folder, shell, swarmlab } = filesOf('0.5.0');

test('a session that was saved while an engine restarted goes on', async () => {
  const lines = await shell('returning.json', 'sleep 300; docker service ls\n');
  expect(lines.join('\n')).toMatch(/api +replicated +3\/3 .*db +replicated +1\/1 /s);
});

test('a saved counterexample runs first, and fails', async () => {
  const flags = '--seeds 1 --verbose --regressions regressions.json'.split(' ');
  const { code, out } = await swarmlab('campaign', 'deploy.sh', ...flags);
  expect([code, out]).toEqual([
    1,
    expect.stringMatching(/^saved counterexample, seed 1: db\.running >= 1 within 2m: violated/m),
  ]);
});

test('the shards of a campaign have six failed seeds', async () => {
  const { code, out } = await swarmlab('campaign', 'merge', 'campaign-1.json', 'campaign-2.json', '--json');
  expect([code, JSON.parse(out).failed.length]).toEqual([1, 6]);
});

test('the shards of a search say that any one reboot is tolerated', async () => {
  const { code, out } = await swarmlab('tolerance', 'merge', 'in-turn-1.json', 'in-turn-2.json', '--json');
  expect([code, JSON.parse(out)]).toMatchObject([
    0,
    { tolerates: 1, complete: true, files: [{ search: { fault: 'reboot' } }] },
  ]);
});

test('a run with a schedule is exported as a bash script', inFullRun, async () => {
  needs('posix');
  const faults = 'reboot worker2 at 0s; daemon-restart manager2 at 60s';
  const { code, out, err } = await swarmlab('run', 'deploy.sh', '--faults', faults, '--export', 'confirm.sh');
  expect([code, out + err]).toEqual([0, expect.stringContaining('deploy.sh: passed')]);
  expect(spawnSync('bash', ['-n', 'confirm.sh'], { cwd: folder }).status).toBe(0);
});
