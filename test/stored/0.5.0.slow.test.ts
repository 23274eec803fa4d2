// The files that release 0.5.0 wrote.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { confirm, Folder, verdictsIn } from '../tools/export/harness.ts';
import { filesOf } from './files.ts';
import { cases, inBothTiers } from '../support/tiers.ts';

const { folder, shell, swarmlab } = filesOf('0.5.0');

test('a session that was saved while an engine restarted goes on', async () => {
  const lines = await shell('returning.json', 'sleep 300; docker service ls\n');
  expect(lines.join('\n')).toMatch(/api +replicated +3\/3 .*db +replicated +1\/1 /s);
});

test('a saved counterexample runs first, and fails', async () => {
  const flags = '--seeds 1..2 --shard 1/2 --fault-kinds crash --bail --json --regressions regressions.json';
  const { code, out } = await swarmlab('campaign', 'deploy.sh', ...flags.split(' '));
  expect([code, JSON.parse(out.split('\n')[0] ?? '')]).toMatchObject([
    1,
    { seed: '1', passed: false, run: expect.stringContaining('crash worker1 at 0s for 2m') },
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

test('an exported test runs with a swarm file', inBothTiers, async () => {
  const staging = new Folder();
  staging.write('swarm.bash', readFileSync(join(folder, 'swarm.bash'), 'utf8'));
  const cluster = 'lab cluster --managers 1 --workers 2';
  const property = 'web.running >= 1';
  const workload = `${cluster}\ndocker service create -q --name web --mode global nginx\nlab property '${property}'`;
  const faults = cases('crash worker1 at 0s for 2s', 'crash worker1 at 0s for 20s; isolate worker2 at 30s for 20s; reboot worker1 at 60s');
  await staging.export('web.sh', workload, { faults });
  const { exitCode, output } = await staging.simulate(`${cluster}\n${confirm}`);
  expect([exitCode, verdictsIn(output)], output).toMatchObject([0, { [property]: 'held' }]);
});
