// The files that release 1.3.0 wrote.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { inFullRun } from '../support/tiers.ts';
import { filesOf } from './files.ts';

const { folder, shell, swarmlab } = filesOf('1.3.0');

async function lastJson(...args: string[]) {
  const { out } = await swarmlab(...args, '--json');
  return JSON.parse(out.trim().split('\n').at(-1) ?? '');
}

test('a session that was saved in an update, without a quorum, continues with its races', async () => {
  const stack = 'services:\\n  a: { image: nginx }\\n  b: { image: nginx, ports: ["8080:80"] }\\n';
  const commands = [
    'lab seed; lab race; lab repair; sleep 240',
    "docker node inspect worker1 --format 'zone={{.Spec.Labels.zone}}'",
    "docker service ls --format '{{.Name}} {{.Replicas}} {{.Image}} {{.Ports}}'",
    "docker service inspect db --format 'delay={{.Spec.TaskTemplate.RestartPolicy.Delay}}'",
    `printf '${stack}' | docker stack deploy -d -c - s 2>&1 || echo 'the deploy failed'`,
  ];
  const patterns = [
    /^deploy-order always/,
    /^leaked-dispatcher never/,
    /^removed-slot random/,
    /^db 1\/1/,
    /^s_a 1\/1 .*8080/,
  ];
  expect(await shell('no-quorum.json', `${commands.join('\n')}\n`)).toEqual(
    expect.arrayContaining([
      ...['34', 'zone=a', 'web 3/3 app:2', 'delay=20s', 'the deploy failed'],
      ...patterns.map((pattern) => expect.stringMatching(pattern)),
    ]),
  );
});

test('a plan keeps its seed and its races', async () => {
  const outcome = await lastJson('run', 'moved-plan.json', '--quiet', '--plan', 'now.json');
  expect(outcome).toMatchObject({ seed: '12', passed: false });
  expect(outcome.time).toBeGreaterThan(80e6);
  for (const part of ['race deploy-order always', '"leaked-dispatcher"', '"deploy-order"', '"removed-slot"'])
    expect(readFileSync(join(folder, 'now.json'), 'utf8')).toContain(part);
});

test('a counterexample that forces a race runs first, and fails', async () => {
  const flags = '--seeds 1..2 --fault-kinds crash --targets worker1 --rounds 1 --processes 1 --bail --json';
  const saved = '--regressions moved-saved.json --shard 1/2';
  const { out } = await swarmlab('campaign', 'moved.sh', ...`${flags} ${saved}`.split(' '));
  const first = JSON.parse(out.slice(0, out.indexOf('\n')));
  expect(first).toMatchObject({
    seed: '1',
    passed: false,
    schedule: expect.stringContaining('race deploy-order always'),
  });
  expect(first.run).not.toBe('1');
  expect(first.isStale).toBeFalsy();
});

test('a shard of a campaign that held merges with what it has searched', async () => {
  expect(await lastJson('campaign', 'merge', 'spared.jsonl')).toMatchObject({
    verdict: 'held',
    search: { quorum: { managers: ['manager1', 'manager2'], lost: 1 }, updates: 'before the faults' },
  });
});

test('a shard of a violation merges to an outage with and without repairs', inFullRun, async () => {
  const summary = await lastJson('campaign', 'merge', 'repaired.jsonl');
  expect(summary).toMatchObject({ verdict: 'violated', search: { updates: 'none' } });
  const [{ seed, outage }] = summary.counterexamples;
  const phases = expect.arrayContaining([
    expect.objectContaining({ kind: 'no node', setting: '--constraint' }),
  ]);
  expect({ seed, outage }).toMatchObject({
    seed: '21',
    outage: { isOver: false, withRepairs: { isOver: true, phases } },
  });
  expect(outage.withRepairs.seconds).toBeGreaterThanOrEqual(60);
  for (const each of [outage, outage.withRepairs]) {
    const sum = each.phases.reduce((total: number, { seconds }: { seconds: number }) => total + seconds, 0);
    expect(Math.abs(sum - each.seconds)).toBeLessThan(0.01);
  }
});
