// The files that release 1.1.0 wrote.

import { spawnSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { describe, expect, test } from 'vitest';
import { createLab } from '../../src/index.ts';
import { readLink } from '../../src/lab/session/plan/link.ts';
import { cli } from '../support/built.ts';
import { filesOf } from './files.ts';

const { released, folder, shell, swarmlab } = filesOf('1.1.0');
const read = (name: string): string => readFileSync(join(folder, name), 'utf8');

async function jsonLines(...args: string[]) {
  const { out } = await swarmlab(...args, '--json');
  return out
    .trim()
    .split('\n')
    .filter((line) => line.startsWith('{'))
    .map((line) => JSON.parse(line));
}

test('a session that was saved from a clone continues, with its ticks, platforms and races', async () => {
  const commands = [
    'lab race; sleep 240; lab restart manager1; sleep 240',
    "docker node inspect worker1 --format 'zone={{.Spec.Labels.zone}}'",
    "docker service ls --format '{{.Name}} {{.Replicas}} {{.Image}}'",
    "echo pi on $(docker service ps pi -f desired-state=running --format '{{.Node}}')",
    'lab save again.json',
  ];
  const race = expect.stringMatching(/^early-scheduler never/);
  expect(await shell('no-leader.json', `${commands.join('\n')}\n`)).toEqual(
    expect.arrayContaining([race, 'zone=a', 'web 3/3 app:2', 'pi 2/2 pi:1', 'pi on worker2 worker2']),
  );
  expect(read('again.json')).toMatch(/"electionTick": ?4.*"electionTick": ?6/s);
});

test('a clone of such a session takes the course of its own seed', () => {
  const lab = createLab();
  lab.loadWorld(gunzipSync(readFileSync(join(released, 'rare-session.json.gz'))).toString());
  const elections = [2, 2, 3].map((seed) => {
    const clone = lab.clone({ seed });
    clone.crash('manager1');
    return clone.next('leader').seconds;
  });
  expect([lab.seed, elections[0] === elections[1], elections[0] === elections[2]]).toEqual([
    '47',
    true,
    false,
  ]);
});

test('a plan has its measurement, and keeps its ticks and its platform', async () => {
  const [{ measurements }] = await jsonLines('run', 'ticks.json', '--plan', 'now.json');
  expect(measurements).toMatchObject([{ condition: 'has quorum', seeds: [{ outages: [{ isOver: true }] }] }]);
  for (const part of ['"electionTick": 4', '"electionTick": 6', '"heartbeatTick": 2', 'linux/arm64'])
    expect(read('now.json')).toContain(part);
});

test('a saved counterexample with a zone fails first, and stays as it is', async () => {
  const saved = read('zones.json');
  const flags = '--by zone --seeds 1 --fault-kinds crash --processes 1 --regressions zones.json --bail';
  const lines = await jsonLines('campaign', 'zones.sh', ...flags.split(' '));
  expect(lines[0]).toMatchObject({
    passed: false,
    zones: [{ label: 'zone=a', machines: ['worker1', 'worker2'] }],
  });
  expect(lines.at(-1)).toMatchObject({ hasBailed: true, counterexamples: [{ outage: { isOver: false } }] });
  expect(read('zones.json')).toBe(saved);
});

test('shards that were stopped by --bail merge to a violation', async () => {
  expect((await jsonLines('campaign', 'merge', 'bail-1.jsonl', 'bail-2.jsonl')).at(-1)).toMatchObject({
    verdict: 'violated',
    failed: ['1', '2'],
    counterexamples: [{ outage: { isOver: true, needsNoRepair: true } }],
  });
});

// The page is packed from the build of 'vite.web.config.ts'.
test('a lesson, a folder and a plan become a playground in one file', () => {
  const args = [cli, 'play', 'class/week1.md', 'class/week2', 'ticks.json', '--html', 'class.html'];
  const { status } = spawnSync(process.execPath, args, { cwd: folder });
  expect([status, read('class.html').slice(0, 14).toLowerCase()]).toEqual([0, '<!doctype html']);
});

describe('the split vote of seed 47 still violates its property', () => {
  const violation = { code: 1, err: expect.stringContaining('"has quorum within 23s" is violated') };

  test('in a plan', async () => {
    expect(await swarmlab('run', 'rare-plan.json', '--quiet')).toMatchObject(violation);
  });

  test('in a link', async () => {
    const address = read('rare-link.txt').trim();
    const { plan } = await readLink(address.slice(address.indexOf('#') + 1));
    writeFileSync(join(folder, 'linked.json'), JSON.stringify(plan));
    expect(await swarmlab('run', 'linked.json', '--quiet')).toMatchObject(violation);
  });

  test('in a plan that was exported as a script', async () => {
    expect(await swarmlab('run', 'rare-plan.sh', '--quiet')).toMatchObject(violation);
  });

  test('in a new plan, and a new script, of that run', async () => {
    for (const file of ['again-plan.json', 'again-plan.sh']) {
      await swarmlab('run', 'rare-plan.json', '--quiet', '--plan', file);
      expect(await swarmlab('run', file, '--quiet')).toMatchObject(violation);
    }
  });

  test('with the suffix of its release, and not without it', async () => {
    const run = (seed: string) => swarmlab('run', 'rare.sh', '--faults', 'crash leader', '--seed', seed);
    expect(await run('47@1.1')).toMatchObject(violation);
    expect(await run('47')).toMatchObject({ code: 0 });
  });

  test('and the last line has that suffix, while JSON has the saved seed', async () => {
    const { out, err } = await swarmlab('run', 'rare-plan.json', '--quiet');
    expect(out + err).toMatch(/checks held \(seed 47@1\.1,/);
    expect(await jsonLines('run', 'rare-plan.json')).toMatchObject([{ seed: '47' }]);
  });

  test('in a session that was saved before the crash', async () => {
    const lines = await shell(
      'rare-session.json',
      'lab seed; lab crash manager1; sleep 23; lab expect leader 2> /dev/null || echo none\n',
    );
    expect(lines).toEqual(expect.arrayContaining(['47', 'none']));
  });

  test('in a shard, whose merge shrinks the run', async () => {
    const { code, out } = await swarmlab('campaign', 'merge', 'rare-shard.jsonl');
    expect([code, out]).toEqual([
      1,
      expect.stringMatching(/--seed 47@1\.1 .*--faults 'crash manager1 at 0s/),
    ]);
  });

  test('in a saved counterexample', async () => {
    const flags = '--seeds 1..2 --fault-kinds crash --processes 1 --regressions rare-saved.json --bail';
    const [first] = await jsonLines('campaign', 'rare.sh', ...flags.split(' '), '--shard', '1/2');
    expect(first).toMatchObject({ seed: '47', passed: false });
  });
});
