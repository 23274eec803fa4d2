// Campaigns on a user's file: the verdict, and the commands that the report prints.

import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { splitCommandLine } from '../../../../src/lab/base/shell-words.ts';
import { cli } from '../../../support/built.ts';
import { nodeFlags } from '../../../support/node-flags.ts';
import { inFullRun } from '../../../support/tiers.ts';
import { inProcess } from '../in-process.ts';

const folder = mkdtempSync(join(tmpdir(), 'swarmlab-campaign-'));
afterAll(() => rmSync(folder, { recursive: true }));

const swarmlab = (...args: readonly string[]) => inProcess(args, folder);

function asProcess(...args: readonly string[]) {
  const { status, stdout, stderr } = spawnSync(process.execPath, [...nodeFlags, cli, ...args], {
    encoding: 'utf8',
    cwd: folder,
  });
  return { code: status, out: stdout, err: stderr };
}

function file(name: string, text: string): string {
  writeFileSync(join(folder, name), text);
  return name;
}

const replayOf = (report: string) => /^ +repeat +(swarmlab run .*)$/m.exec(report)?.[1] ?? '';
const replay = (report: string) => asProcess(...splitCommandLine(replayOf(report)).slice(1));

const pinned = file(
  "the user's db.sh",
  'lab cluster --managers 1 --workers 1 --seed 9\ndocker service create -q --name db --constraint node.role==worker nginx',
);
const campaign = [
  pinned,
  '--property',
  'db.running >= 1 within 2m',
  '--fault-kinds',
  'pause',
  '--seeds',
  '1..6',
  '--verbose',
];

test('the replay command shows the same violation, and JUnit and merge have it too', inFullRun, async () => {
  const { code, out } = await swarmlab('campaign', ...campaign, '--junit', 'report.xml');
  const [, time] = /violated at (\S+): no container of db runs/.exec(out) ?? [];
  expect([code, replayOf(out)]).toEqual([
    1,
    expect.stringContaining("--faults 'pause worker1 at 0s for 2m1s'"),
  ]);
  expect(out).toContain('\n    lab pause worker1\n    sleep 121\n');
  expect(replay(out)).toMatchObject({
    code: 1,
    out: expect.stringContaining('fault: lab pause worker1'),
    err: expect.stringContaining(`at ${time}: the property "db.running >= 1 within 2m" is violated`),
  });
  const [, again = ''] =
    /Run it again: (.*)"\/>/.exec(readFileSync(join(folder, 'report.xml'), 'utf8')) ?? [];
  expect(replay(`  repeat  ${again.replaceAll('&gt;', '>')}`).err).toContain('within 2m" is violated');

  const json = asProcess('campaign', ...campaign, '--json', '--processes', '2').out;
  const lines = json
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line));
  expect(lines.map(({ seed }) => seed)).toEqual(['1', '2', '3', '4', '5', '6', undefined]);
  const { plan, broken } = lines.find(({ passed }) => passed === false);
  expect((await swarmlab('run', file('plan.json', JSON.stringify(plan)))).err).toContain(
    `"${broken.promise}" is violated`,
  );
  expect(replayOf((await swarmlab('campaign', 'merge', file('shard.json', json))).out)).toBe(replayOf(out));
  const elsewhere = await swarmlab(
    'campaign',
    'merge',
    file('moved.json', json.replaceAll(pinned, 'gone.sh')),
    '--verbose',
  );
  expect(elsewhere).toMatchObject({
    code: 1,
    out: expect.stringContaining('The faults, not shrunk'),
    err: 'note: counterexamples are not shrunk: gone.sh: there is no such file\n',
  });
});

test('the explanation is about the fault, not about a repair that came too late', inFullRun, async () => {
  const { out } = await swarmlab('campaign', ...campaign.map((word) => (word === 'pause' ? 'crash' : word)));
  expect(out).toMatch(
    /lab restart worker1\n.*says at .*, if the run goes on.*worker1 loses power.*\[fault\]/s,
  );
});

test('an assertion counts with every seed', async () => {
  const script = file(
    'assertion.sh',
    'lab cluster --managers 1 --workers 2\ndocker service create -q --name db app:1\nlab expect tasks db 1 worker2',
  );
  const failedOf = async (command: string) =>
    JSON.parse(
      (await swarmlab(command, script, '--seeds', '1..6', '--json')).out.trim().split('\n').at(-1) ?? '',
    ).failed;
  const failed = await failedOf('run');
  expect(failed).not.toEqual([]);
  expect(await failedOf('campaign')).toEqual(failed);
});

test(
  'a scenario that fails because of a fault is reported with its line, and replays',
  inFullRun,
  async () => {
    const scenario = file(
      'deploy.mjs',
      `export default { title: 'deploy', cluster: { managers: 1 }, script(lab) {
  lab.faults.begin();
  lab.wait('10s');
  lab.service.create('web', { image: 'nginx' });
} };`,
    );
    const { out } = await swarmlab(
      'campaign',
      scenario,
      '--seeds',
      '1..6',
      '--fault-kinds',
      'crash',
      '--targets',
      'manager1',
    );
    expect(out).toMatch(/^.*\n +error +deploy\.mjs:4:\d+ fails because of a fault: /);
    expect(replay(out)).toMatchObject({
      code: 1,
      err: expect.stringMatching(/^deploy\.mjs:4:\d+: .*Cannot connect/),
    });
  },
);

test('`sometimes` needs one seed, and a property needs a fault', async () => {
  const reach = (...flags: string[]) =>
    swarmlab(
      'campaign',
      pinned,
      '--property',
      'sometimes node worker1 down',
      '--seeds',
      '1..6',
      '--verbose',
      ...flags,
    );
  expect(await reach('--fault-kinds', 'crash')).toMatchObject({
    code: 0,
    out: expect.stringContaining('sometimes node worker1 down: reached'),
  });
  expect(await reach('--fault-kinds', 'pause', '--fault-duration', '1s')).toMatchObject({
    code: 1,
    err: expect.stringContaining('no run reached this state'),
  });
  const late = file(
    'late.sh',
    "lab cluster --managers 1 --workers 1\nlab property 'has quorum'\nlab property --end all",
  );
  expect(await swarmlab('campaign', late, '--seeds', '1..2')).toMatchObject({
    code: 1,
    err: expect.stringContaining('no fault came while it applied'),
  });
});

test(
  'the default campaign finds the flaw of the maintenance script, and passes its correction',
  inFullRun,
  async () => {
    const [seeds, count] = ['1..20', '20 random seeds'];
    const check = (name: string) => swarmlab('campaign', resolve('sim-scenarios', name), '--seeds', seeds);
    expect((await check('maintenance.sh')).out).toMatch(
      /worker1 is drained.*cause +\S+\s+line\s+19: .*\nFAILED /s,
    );
    expect(await check('maintenance-fixed.sh')).toMatchObject({
      code: 0,
      out: expect.stringMatching(new RegExp(count.replaceAll(' ', '\\s+'))),
    });
  },
);

test.each([
  [['campaign', pinned, '--fault-kinds', 'crahs'], /did you mean crash\?/],
  [['campaign', pinned, '--fault-duration', '20s..1s'], /give the shorter duration first/],
  [['run', pinned, '--faults', 'crash'], /is not a fault/],
  [['run', pinned, '--cluster', 'big'], /--cluster must be JSON/],
])('%j is rejected in one line', async (args, message) => {
  const { code, out, err } = await swarmlab(...args);
  expect([code, out, err.trim().split('\n')]).toEqual([2, '', [expect.stringMatching(message)]]);
});
