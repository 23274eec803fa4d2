// The files that release 1.0.0 wrote.

import { spawnSync } from 'node:child_process';
import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { readLink } from '../../src/lab/session/plan/link.ts';
import { cli } from '../support/built.ts';
import { filesOf } from './files.ts';

const { released, folder, shell, swarmlab } = filesOf('1.0.0');
const read = (name: string): string => readFileSync(join(folder, name), 'utf8');

test('a session that was saved with a forced race and a failing update continues', async () => {
  const commands = [
    "lab race; docker node inspect worker1 --format 'zone={{.Spec.Labels.zone}}'",
    "docker config ls --format '{{.Name}}'; sleep 300",
    "docker service inspect web --format 'update={{.UpdateStatus.State}}'",
    "docker service ls --format '{{.Replicas}} {{.Image}}'",
    'docker service rollback -d web; sleep 300',
    "docker service ls --format '{{.Replicas}} {{.Image}}'",
  ];
  const race = expect.stringMatching(/^extra-slot always/);
  expect(await shell('mid-update.json', `${commands.join('\n')}\n`)).toEqual(
    expect.arrayContaining([race, 'zone=a', 'motd', 'update=paused', '2/4 app:2', '4/4 app:1']),
  );
});

test('a plan with races and entries replays as chapters', async () => {
  const { code, out } = await swarmlab('run', 'story.json', '--chapters');
  expect([code, out]).toEqual([0, expect.stringMatching(/app:2.*paused/s)]);
});

test('a new plan of that run keeps its races and its Chinese chapters', async () => {
  await swarmlab('run', 'story.json', '--quiet', '--plan', 'now.json');
  expect(JSON.parse(read('now.json'))).toMatchObject({
    races: JSON.parse(read('story.json')).races,
    narration: { chapters: [{ zh: '三个副本在运行。' }, { zh: '新版本始终不健康。' }] },
  });
});

test('a saved counterexample with a race and no fault runs first, fails, and stays as it is', async () => {
  const saved = read('regressions.json');
  const flags = '--seeds 1 --fault-kinds crash --bail --regressions regressions.json'.split(' ');
  const { code, out, err } = await swarmlab('campaign', 'release.sh', ...flags);
  expect([code, read('regressions.json')]).toEqual([1, saved]);
  expect(out + err).toMatch(/regressions\.json|saved counterexample/i);
  expect(out + err).toContain('extra-slot');
  expect(out + err).not.toContain('stale');
});

test('the plan of a link forces a race, and violates its property', async () => {
  const address = read('link.txt').trim();
  const { plan } = await readLink(address.slice(address.indexOf('#') + 1));
  writeFileSync(join(folder, 'linked.json'), JSON.stringify(plan));
  const { code, out, err } = await swarmlab('run', 'linked.json');
  expect([code, err]).toEqual([1, expect.stringContaining('"web.running >= 2 within 20s" is violated')]);
  expect(out + err).toContain('extra-slot');
});

test('the shards of a campaign that met races merge to a pass', async () => {
  const { code, err } = await swarmlab('campaign', 'merge', 'shard-1.jsonl', 'shard-2.jsonl');
  expect([code, err]).toEqual([0, '']);
});

test('the step of a lesson and a started final test are kept', async () => {
  cpSync(join(released, 'progress.json'), join(folder, 'swarmlab/progress.json'));
  await swarmlab('learn', '--export', 'export.json');
  expect(JSON.parse(read('export.json'))).toMatchObject({
    lessons: { '13-rolling-updates': { step: 4 } },
    tests: [{ seed: '7', items: { length: 10 } }],
  });
});

// The page is packed from the build of 'vite.web.config.ts'.
test('a lesson and a plan become a playground in one file', () => {
  const args = [cli, 'play', 'week1.md', 'story.json', '--html', 'class.html'];
  const { status } = spawnSync(process.execPath, args, { cwd: folder });
  expect([status, read('class.html').slice(0, 14).toLowerCase()]).toEqual([0, '<!doctype html']);
});
