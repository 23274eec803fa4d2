// Chapters in the terminal and on a saved page.

import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { inProcess, inProcessWith } from '../../apps/cli/in-process.ts';
import { cli } from '../../support/built.ts';
import { needs } from '../../support/installed.ts';
import { inFullRun } from '../../support/tiers.ts';
import { textOf } from '../report/reports.ts';
import { temporaryFolder } from '../tolerance/files.ts';

const { write } = temporaryFolder();
const cluster = 'lab cluster --managers 1 --workers 1';
const create = 'docker service create -q --name shop --replicas 2 --constraint node.role==worker';
const told = [
  cluster,
  'lab say "First <b>part</b>"',
  `${create} -e DB_PASSWORD=kx7Qw9zz41 nginx:1`,
  'lab say Second part',
  'docker service update -q --image nginx:2 shop',
  'lab expect converged shop',
];

async function pageOf(command: string, lines: readonly string[], ...flags: string[]) {
  const file = write('story.sh', ...lines);
  const { code } = await inProcess([command, file, '--html', `${file}.html`, ...flags]);
  return { code, page: readFileSync(`${file}.html`, 'utf8') };
}

test('the tour fits 125 lines of 100 columns, and ends with its outcome and what to try', async () => {
  const { code, out } = await inProcess([]);
  const lines = out.trimEnd().split('\n');
  expect([code, lines.length <= 125, lines.filter(({ length }) => length > 100)]).toEqual([0, true, []]);
  expect(out).toMatch(
    /--constraint.*--mode global.*completed the update.*(?:=x\.+=.*){3}.*service rollback.*= nginx:1.29-broken.*2 of 3 votes/s,
  );
  expect(lines.findLast((line) => line.includes('| term'))).toMatch(/term +(\d+) +\1 +\1$/);
  expect(lines.slice(-4).join('\n')).toMatch(/^The tour passed.*play tour.*learn/s);
});

test('the tour is in Chinese with --lang, and under a Chinese locale', async () => {
  const { out } = await inProcess(['--lang', 'zh']);
  expect(out).toMatch(/^导览.*请求投票.*导览通过/s);
  vi.stubEnv('LC_ALL', 'zh_CN.UTF-8');
  onTestFinished(() => void vi.unstubAllEnvs());
  expect((await inProcess([])).out).toBe(out);
});

test("a scenario's unknown option is not blamed on the swarm", async () => {
  const file = write(
    'typo.mjs',
    "export default { title: 'Typo', cluster: { managers: 3 }, script(lab) {",
    "  lab.isolate('manager1');",
    "  lab.service.create('web', { image: 'nginx', replica: 2 });",
    '} };',
  );
  const { code, err } = await inProcess(['run', file]);
  expect([code, err.includes('replica'), err.includes('quorum')]).toEqual([1, true, false]);
});

test('`lab say` starts a chapter, with its commands, checks and picture', async () => {
  const { out } = await inProcess(['run', write('story.sh', ...told), '--chapters']);
  expect(out).toMatch(/1 {2}First.*service create.*nginx:1\].*2 {2}Second part.*service update.*nginx:2\]/s);
  expect(out).toMatch(/Second part.*converged/s);
  expect(out).not.toContain('kx7Qw9zz41');
});

test("a script's standard error is printed only in its chapter", async () => {
  const file = write('story.sh', cluster, 'lab say Look', 'echo careful >&2');
  const { out, err } = await inProcess(['run', file, '--chapters']);
  expect([/Look\s+careful/.test(out), err.includes('careful')]).toEqual([true, false]);
});

test('without narration, each command and fault is a chapter', async () => {
  const file = write('story.sh', cluster, `${create} nginx`, 'lab crash worker1', 'sleep 30');
  expect((await inProcess(['run', file, '--chapters'])).out).toMatch(
    /^1 .*service create.*^2 .*lab crash worker1/ms,
  );
});

test('--step asks for Enter after each chapter', () => {
  needs('script');
  const command = `${process.execPath} ${cli} run ${write('story.sh', ...told)} --step`;
  const { status, stdout } = spawnSync('script', ['-qec', command, '/dev/null'], {
    input: '\n\n',
    encoding: 'utf8',
  });
  expect([status, stdout.match(/Press Enter/g)?.length]).toEqual([0, 2]);
});

test('the page of a pass has the chapters as text, no password, and a lane for the update', async () => {
  const { code, page } = await pageOf('run', told);
  expect(code).toBe(0);
  for (const text of ['Second part', 'update of shop', 'ends as completed', '<i class="runs-none">'])
    expect(page).toContain(text);
  expect(page).not.toMatch(/<b>part|kx7Qw9zz41|down to 0|(?:src|href)="http/);
});

test('the page of a failure has the outage and the fix that the terminal prints, also with --quiet', async () => {
  const file = write(
    'story.sh',
    'lab cluster --managers 1 --workers 2',
    'docker service create -q --name web --constraint node.role==worker nginx',
    "lab property 'web.running >= 1 within 10s'",
  );
  const run = ['run', file, '--faults', 'crash worker2 at 0s for 30s'];
  const { err } = await inProcessWith('fix')(run);
  const [, outage = '', fix = ''] = / outage (.*) fix (.*?\.) /.exec(err.replace(/\s+/g, ' ')) ?? [];
  expect([outage, fix]).toEqual([expect.stringContaining('heartbeats'), expect.stringContaining('replicas')]);
  await inProcessWith('fix')([...run, '--quiet', '--html', `${file}.html`]);
  const text = textOf(readFileSync(`${file}.html`, 'utf8'));
  expect(text).toContain(`outage ${outage} fix ${fix}`);
  const flags = `${file} --faults 'crash worker2 at 0s for 30s'`;
  expect(text.startsWith(`swarmlab run ${flags} FAILED`), text).toBe(true);
  expect(text).toMatch(/property web.running >= 1 within 10s: violated at .*--playground ADDRESS/);
  expect(text).toContain(`repeat swarmlab run ${flags} watch swarmlab play ${file} --seed 1 --faults`);
});

test('the page of many seeds has the whole outage that a violation has cut short, and no password', async () => {
  const lines = [
    'lab cluster --managers 1 --workers 1',
    'docker service create -q --name web --constraint node.role==worker -e DB_PASSWORD=$DB_PASSWORD --restart-delay 25s nginx',
    "lab property 'web.running >= 1 within 5s'",
  ];
  const flags = ['--faults', 'restart worker1 at 0s', '--set', 'DB_PASSWORD=kx7Qw9zz41', '--seeds', '1..2'];
  const { code, page } = await pageOf('run', lines, ...flags);
  expect(code).toBe(1);
  expect(textOf(page)).toMatch(
    /^swarmlab run \S+ --seeds 1..2 .*property web.running >= 1 within 5s: violated .* seeds 1 and 2 .* outage [23]\ds.* repeat .* watch /,
  );
  expect(page).not.toContain('kx7Qw9zz41');
});

test("a campaign's chart goes on until the violation shows", inFullRun, async () => {
  const lines = [cluster, `${create} nginx`, "lab property 'shop.running >= 2'"];
  const { code, page } = await pageOf(
    'campaign',
    lines,
    '--seeds',
    '1',
    '--processes',
    '1',
    '--fault-kinds',
    'crash',
  );
  expect([code, page.includes('0/2')]).toEqual([1, true]);
});

test('an included scenario runs by its name from any folder, and a misspelt name gets the nearest', async () => {
  const folder = dirname(write('story.sh'));
  expect((await inProcess(['run', 'drain', '--quiet'], folder)).code).toBe(0);
  expect(await inProcess(['run', 'drian'], folder)).toMatchObject({
    code: 1,
    err: expect.stringContaining('scenario drain?'),
  });
  // A missing script of the user's must not pass as ours.
  expect((await inProcess(['run', 'restore.sh'], folder)).code).toBe(1);
});

test('a failed assertion stands once, in its own chapter', async () => {
  const lines = [
    ...told,
    'docker service scale shop=1',
    "lab expect 'shop.running = 9'",
    'lab say Third part',
  ];
  const { out } = await inProcess(['run', write('story.sh', ...lines), '--chapters']);
  expect(out).toMatch(/^[^✕]*Second part[^✕]*Stopped[^✕]*✕[^✕]*Third part[^✕]*$/);
});

test('a command that acts on another machine names it', async () => {
  const lines = [
    'ssh worker1 docker swarm leave',
    'ssh worker1 systemctl stop docker',
    'docker node rm -f worker1',
  ];
  const { out } = await inProcess(['run', write('story.sh', cluster, ...lines), '--chapters']);
  for (const line of lines) expect(out).toContain(`$ ${line}`);
});
