// The files that release 0.6.0 wrote.

import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { filesOf } from './files.ts';
import { inFullRun } from '../support/tiers.ts';

const { released, folder, shell, swarmlab } = filesOf('0.6.0');
// That release passed this Traefik wrongly: it gets no routes from the project's Engine 29.
const edge = join(folder, 'site/edge.yml');
writeFileSync(edge, readFileSync(edge, 'utf8').replace('traefik:v3.3', 'traefik:v3.6'));

test('a project is deployed, and its site responds', async () => {
  const property = 'eventually http://wiki.example responds';
  expect(await swarmlab('run', 'site', '--property', property, '--quiet')).toMatchObject({ code: 0 });
});

test('the check of a project passes', inFullRun, async () => {
  const { code, out } = await swarmlab('check', 'site', '--json');
  expect([code, JSON.parse(out).verdict]).toEqual([0, 'held']);
});

test('a session that was saved while the database rebooted goes on', async () => {
  expect(await shell('rebooting.json', 'sleep 300; curl -sf http://wiki.example && echo back\n')).toContain(
    'back',
  );
});

test('a saved counterexample runs first, and fails', async () => {
  const flags = '--seeds 1..2 --shard 1/2 --fault-kinds crash --bail --json --regressions regressions.json';
  const property = 'http://wiki.example responds within 2m';
  const { code, out } = await swarmlab('campaign', 'site', '--property', property, ...flags.split(' '));
  const [saved] = JSON.parse(readFileSync(join(released, 'regressions.json'), 'utf8')).counterexamples;
  expect([code, JSON.parse(out.split('\n')[0] ?? '')]).toMatchObject([
    1,
    { passed: false, run: expect.stringContaining(saved.faults) },
  ]);
});

test('the shards of a search say that the site goes down with worker1', async () => {
  const { out } = await swarmlab('tolerance', 'merge', 'tolerance-1.json', 'tolerance-2.json');
  expect(out).toMatch(/wiki\.example .*down with worker1/);
});
