// The files that release 1.2.0 wrote, the first with seed format 2.

import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { readLink } from '../../src/lab/session/plan/link.ts';
import { inProcessWith } from '../apps/cli/in-process.ts';
import { inFullRun } from '../support/tiers.ts';
import { filesOf } from './files.ts';

const { folder, shell, swarmlab } = filesOf('1.2.0');
const read = (name: string): string => readFileSync(join(folder, name), 'utf8');

async function lastJson(...args: string[]) {
  const { out } = await swarmlab(...args, '--json');
  return JSON.parse(out.trim().split('\n').at(-1) ?? '');
}

test('a session that was saved in an update, with the leader and a worker down, continues', async () => {
  const commands = [
    'lab seed; lab restart manager1; lab restart worker1; sleep 240',
    "docker node inspect worker1 --format 'zone={{.Spec.Labels.zone}}'",
    "docker service ls --format '{{.Name}} {{.Replicas}}'",
    "docker service inspect db --format 'delay={{.Spec.TaskTemplate.RestartPolicy.Delay}}'",
    "docker service ls -f name=web --format '{{.Image}}'",
    'lab save again.json',
  ];
  expect(await shell('two-down.json', `${commands.join('\n')}\n`)).toEqual(
    expect.arrayContaining(['33', 'zone=a', 'web 3/3', 'db 1/1', 'delay=20s', 'app:2']),
  );
  expect(read('again.json')).toMatch(/"seed": ?"33"/);
});

test('a plan keeps its seed, its title and its chapters', async () => {
  expect(await swarmlab('run', 'story.json', '--quiet', '--plan', 'now.json')).toMatchObject({ code: 0 });
  for (const part of ['"seed": "12"', '"seedFormat": 2', 'The leader is lost', 'Another manager leads'])
    expect(read('now.json')).toContain(part);
});

test('the shards of a campaign merge to a violation with phases and odds', inFullRun, async () => {
  const phases = expect.arrayContaining([
    expect.objectContaining({ kind: 'restart delay', setting: '--restart-delay', value: 20 }),
    expect.objectContaining({ kind: 'health check', setting: '--health-interval', value: 30 }),
  ]);
  const merge = ['campaign', 'merge', 'shard-1.jsonl', 'shard-2.jsonl', '--json'];
  const { out } = await inProcessWith('odds')(merge, folder);
  expect(JSON.parse(out.trim().split('\n').at(-1) ?? '')).toMatchObject({
    verdict: 'violated',
    failed: ['21', '22'],
    counterexamples: [
      { seed: '21', outage: { isOver: true, phases }, odds: { situation: { machines: ['worker'] } } },
    ],
  });
});

test('the shards of a tolerance search merge', async () => {
  expect(await lastJson('tolerance', 'merge', 'tolerance-1.json', 'tolerance-2.json')).toMatchObject({
    tolerates: 0,
    complete: true,
    minimalFailures: [['worker2']],
    properties: [{ counterexamples: [{ replay: expect.stringContaining('--seed 21 ') }] }],
  });
});

// The loss of the leader violates the property with 3 of the seeds 2 to 60. So these files fail again only if a seed
// keeps its streams and the phases of its timers.
describe('the split vote of a rare seed still violates its property', () => {
  const violation = { code: 1, err: expect.stringContaining('"has quorum within 23s" is violated') };

  test.each(['rare-plan.json', 'rare-plan.sh', 'seed-10-plan.json', 'seed-10-plan.sh'])(
    'in %s',
    async (file) => {
      expect(await swarmlab('run', file, '--quiet')).toMatchObject(violation);
    },
  );

  test('in a link', async () => {
    const address = read('seed-10-link.txt').trim();
    const { plan } = await readLink(address.slice(address.indexOf('#') + 1));
    writeFileSync(join(folder, 'linked.json'), JSON.stringify(plan));
    expect(await swarmlab('run', 'linked.json', '--quiet')).toMatchObject(violation);
  });

  test('in a shard, whose merge shrinks the run', async () => {
    const { code, out } = await swarmlab('campaign', 'merge', 'rare-shard.jsonl');
    expect([code, out]).toEqual([1, expect.stringContaining("--seed 8 --faults 'crash manager1 at 0s")]);
  });

  test.each([
    ['rare-saved.json', '8'],
    ['seed-10-saved.json', '10'],
  ])('in the counterexample of %s', async (file, seed) => {
    const flags = `--seeds 1..2 --fault-kinds crash --processes 1 --regressions ${file} --bail --json`;
    const { out } = await swarmlab('campaign', 'rare.sh', ...flags.split(' '), '--shard', '1/2');
    expect(JSON.parse(out.slice(0, out.indexOf('\n')))).toMatchObject({ seed, passed: false });
  });
});

test('a session keeps the harmless sides of later races', async () => {
  const lines = await shell('two-down.json', 'lab race\n');
  for (const name of ['deploy-order', 'leaked-dispatcher', 'removed-slot'])
    expect(lines).toContainEqual(expect.stringMatching(`^${name} +never`));
  expect(lines).toContainEqual(expect.stringMatching(/^extra-slot +random/));
});
