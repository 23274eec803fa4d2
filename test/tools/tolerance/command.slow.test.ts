// `swarmlab tolerance` and the commands that it prints: replays, exit codes, processes, shards and the queue.

import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { splitCommandLine } from '../../../src/lab/base/shell-words.ts';
import { formatTime } from '../../../src/lab/base/time.ts';
import type { ToleranceReport } from '../../../src/testing.ts';
import { workloadProperty } from '../../../src/tools/tolerance/plan.ts';
import { inProcess, inProcessWith } from '../../apps/cli/in-process.ts';
import { cli } from '../../support/built.ts';
import { needs } from '../../support/installed.ts';
import { nodeFlags } from '../../support/node-flags.ts';
import { cases, inBothTiers, inFullRun, tierItems } from '../../support/tiers.ts';
import { hasRedis, killAll, startWorker, TestRedis } from '../jobs/queue/programs.ts';
import { temporaryFolder } from './files.ts';

const { folder, write } = temporaryFolder();
afterAll(killAll);

/** Runs a command line as a user's shell does. */
function shell(line: string) {
  needs('posix');
  const script = `command=("$@"); swarmlab() { "\${command[@]}" "$@"; }; ${line}`;
  const command = [process.execPath, ...nodeFlags, cli];
  return spawnSync('bash', ['-c', script, 'bash', ...command], { cwd: folder, encoding: 'utf8' });
}

const swarmlab = (line: string) => inProcess(splitCommandLine(line), folder);

/** Runs a command that a report has printed. */
const replayed = (command: string) => inProcess(splitCommandLine(command).slice(1), folder);

const reportOf = async (line: string): Promise<ToleranceReport> =>
  JSON.parse((await swarmlab(`tolerance ${line} --json`)).out);

const pinned = 'docker service create -d --name db -p 80:80 --constraint node.hostname==worker1 nginx';
write('db.sh', 'lab cluster --managers 1 --workers 1', pinned);
write('one.sh', 'lab cluster --managers 1 --workers 2');
write('three.sh', 'lab cluster --managers 3 --workers 1');
write(
  'during.sh',
  'lab cluster --managers 1 --workers 1',
  pinned,
  'sleep 20',
  'lab faults begin',
  'sleep 1',
  'docker service update -q --force db',
);
write(
  'shop.yml',
  'services: {db: {image: nginx, deploy: {placement: {constraints: ["node.hostname==$HOST"]}}}}',
);
write('shop.env', 'HOST=worker1');
write(
  'db.ts',
  "export default { title: 'db', cluster: { managers: 1, workers: 1 }, script(lab) {",
  "  lab.service.create('db', { image: 'nginx', constraints: ['node.hostname==worker1'] }); } };",
);

test.each(
  tierItems([
    "db.sh --property 'db responds' --property 'eventually db.running = 1 within 1m' --property 'has quorum'",
    "during.sh --property 'db.running >= 1 within 1m' --moment-seeds 0 --spare manager1",
    "shop.yml --dotenv shop.env --name x --property 'db.running >= 1 within 1m'",
    'db.ts',
  ]),
)('each replay command of %s shows its violation', inBothTiers, async (line) => {
  const { properties } = await reportOf(`${line} --up-to 1 --seeds 2`);
  for (const { property, counterexamples } of properties.filter(
    (each) => each.property !== workloadProperty,
  )) {
    expect(counterexamples).toHaveLength(1);
    for (const { replay, at } of counterexamples) {
      const { code, err } = await replayed(replay);
      expect([code, err]).toEqual([
        1,
        expect.stringContaining(`at ${formatTime(at)}: the property "${property}" is violated`),
      ]);
    }
  }
});

test(
  'the replay of a project leaves out its default properties, and shows the same violation',
  inFullRun,
  async () => {
    const db = 'db: {image: redis, deploy: {placement: {constraints: [node.hostname==worker1]}}}';
    write('site.yml', `services: {web: {image: nginx, ports: ["80:80"], depends_on: [db]}, ${db}}`);
    const { properties } = await reportOf('site.yml --up-to 1 --seeds 1 --spare managers');
    const [example] = properties.find(({ property }) => property.startsWith('web:80'))?.counterexamples ?? [];
    expect(example?.replay).not.toContain('--property');
    expect(shell(example?.replay ?? '').stderr).toContain(
      `at ${formatTime(example?.at ?? 0)}: the property "web:80`,
    );
  },
);

test.each(tierItems(['tolerance --up-to 1 --seeds 1', 'campaign --seeds 1..3 --fault-kinds crash']))(
  'the command of the slowest run of %s repeats its outage, and can be exported',
  inBothTiers,
  async (command) => {
    write('web.sh', 'lab cluster --managers 3 --workers 0', 'docker service create -q --name web nginx');
    const { out } = await swarmlab(`${command} web.sh --verbose --property 'web.running >= 1 within 3m'`);
    const [, seconds, replay = ''] = /recovery (?:in )?([\d.]+) ?s .*\n +(swarmlab run .*)/.exec(out) ?? [];
    const { code, err } = await replayed(replay);
    expect(code).toBe(0);
    expect(Math.abs(Number(/longest outage ([\d.]+)s/.exec(err)?.[1]) - Number(seconds))).toBeLessThan(0.11);
    expect((await replayed(`${replay} --export confirm-${command[0]}.sh`)).code).toBe(0);
  },
);

test('a real swarm is searched and replayed without a file', async () => {
  const inspect = 'docker node inspect $(docker node ls -q); docker service inspect db';
  write(
    'dump.sh',
    'lab cluster --managers 1 --workers 1 > /dev/null',
    `${pinned.replace('-d', '-q')} > /dev/null`,
    inspect,
  );
  write('swarm.json', (await swarmlab('run dump.sh')).out);
  const { properties } = await reportOf('--swarm swarm.json --up-to 1 --seeds 1');
  const [example] = properties[1]?.counterexamples ?? [];
  expect(example).toMatchObject({
    set: ['worker1'],
    replay: expect.stringContaining('swarmlab run --seed 1 --swarm swarm.json'),
  });
  expect((await replayed(example?.replay ?? '')).err).toContain(
    `at ${formatTime(example?.at ?? 0)}: the property "db.running`,
  );
});

test('files are compared, and --require decides the exit code', inFullRun, async () => {
  const both = await swarmlab('tolerance three.sh db.sh --seeds 1 --up-to 2 --require 1');
  expect(both.out).toMatch(/^ +three.sh +passed +1 +-\n +db.sh +FAILED +0 +has quorum/m);
  expect(both.err).toMatch(/^three\.sh: up to 232 runs \(16 for 10 sets.*--require 1 is not met/s);
  expect(both.code).toBe(1);
  expect((await swarmlab('tolerance three.sh --seeds 1 --up-to 1 --require 1')).code).toBe(0);
});

const search = cases('one.sh --seeds 1..2', 'three.sh --seeds 1..2');

describe('the answer of one process', inBothTiers, () => {
  let whole: ToleranceReport;
  beforeAll(async () => {
    const args = splitCommandLine(`tolerance ${search} --processes 1 --json`);
    whole = JSON.parse((await inProcessWith('odds')(args, folder)).out);
  });

  test('is that of two', () => {
    const { stdout } = shell(`swarmlab tolerance ${search} --processes 2 --json`);
    expect(stdout).toContain('"odds"');
    expect(JSON.parse(stdout)).toEqual(whole);
  });

  test('is that of its shards, and a missing shard fails', async () => {
    mkdirSync(join(folder, 'shards'));
    const shard = async (n: number) => {
      const { code, out } = await swarmlab(`tolerance ${search} --shard ${n}/2 --json`);
      write(`shards/${n}.json`, out.trimEnd());
      return code;
    };
    expect(await shard(1)).toBe(0);
    const partial = await swarmlab('tolerance merge shards');
    expect([partial.code, partial.out]).toEqual([1, expect.stringContaining('shard 2/2 is missing')]);
    expect(await shard(2)).toBe(0);
    const merged = await inProcessWith('odds')(['tolerance', 'merge', 'shards', '--json'], folder);
    expect(JSON.parse(merged.out)).toEqual(whole);
    write('edited.json', readFileSync(join(folder, 'shards/2.json'), 'utf8').replaceAll('violated', 'held'));
    expect((await swarmlab('tolerance merge edited.json')).err).toContain('is not a complete result');
  });

  test('is printed by a merge too, unless the file has changed', inFullRun, async () => {
    write('edited.sh', 'lab cluster --managers 1 --workers 1', pinned);
    const edited = 'tolerance edited.sh --seeds 1 --up-to 1 --spare managers --processes 1';
    write('edited-shard.json', (await swarmlab(`${edited} --shard 1/1 --json`)).out.trimEnd());
    const { out } = await swarmlab('tolerance merge edited-shard.json');
    expect(out).toMatch(/^ +outage /m);
    expect(out).toBe((await swarmlab(edited)).out);
    write('edited.sh', 'lab cluster --managers 1 --workers 1');
    const late = await swarmlab('tolerance merge edited-shard.json');
    expect(late.err).toContain('edited.sh has changed since the shards ran');
    expect(late.out).toContain('worker1');
    expect(late.out).not.toMatch(/^ +outage /m);
  });

  test('is that of its shards if only a slow overlay join breaks a limit', inFullRun, async () => {
    write(
      'slow-join.sh',
      'lab cluster --managers 1 --workers 2',
      'docker network create -d overlay net',
      'docker service create -q --name edge --mode global --network net --constraint node.role==worker app:1',
      "lab property 'edge.running >= 2 within 20s'",
    );
    const slowJoin = 'slow-join.sh --fault daemon-restart --seeds 3..3 --up-to 1 --processes 1';
    const unsharded = await reportOf(slowJoin);
    expect(unsharded.minimalFailures).toEqual([['worker1'], ['worker2']]);
    const { out } = await swarmlab(`tolerance ${slowJoin} --shard 1/1 --json`);
    expect(out).toMatch(/"name":"slow-joins"[^}]*"isHarmful":true/);
    write('only.json', out.trimEnd());
    expect(await reportOf('merge only.json')).toEqual(unsharded);
  });

  test.skipIf(!hasRedis)('is that of a queue', inFullRun, async () => {
    const { address } = await TestRedis.start();
    await startWorker(address);
    const args = splitCommandLine(`tolerance ${search} --queue ${address} --json`);
    expect(JSON.parse((await inProcessWith('odds')(args, folder)).out)).toEqual(whole);
  });
});

test('Ctrl-C ends the search with what it has', async () => {
  needs('posix');
  write('large.sh', 'lab cluster --managers 5 --workers 5');
  const args = splitCommandLine('tolerance large.sh --seeds 1 --processes 1 --json');
  const child = spawn(process.execPath, [cli, ...args], { cwd: folder });
  child.stderr.once('data', () => child.kill('SIGINT'));
  const [chunks, [code]] = await Promise.all([child.stdout.toArray(), once(child, 'close')]);
  const report = JSON.parse(chunks.join(''));
  expect([code, report.complete, report.minimalFailures]).toEqual([1, false, []]);
  expect(report.files[0].notes).toEqual([
    expect.stringMatching(/^interrupted by SIGINT after \d+ of \d+ runs: the rest/),
  ]);
});
