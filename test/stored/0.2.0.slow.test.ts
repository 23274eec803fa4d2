// Files that users made with release 0.2.0 still give the same results. The files in `0.2.0/` never change.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { openWorld } from '../../src/apps/web/worker/worlds.ts';
import { readLink } from '../../src/lab/session/plan/link.ts';
import { checkPlan, readPlan } from '../../src/lab/session/plan/read.ts';
import { filesOf } from './files.ts';

const { folder, swarmlab, shell, withPassword } = filesOf('0.2.0');

const read = (name: string): string => readFileSync(join(folder, name), 'utf8');
const listServices = "docker service ls --format '{{.Name}} {{.Replicas}} {{.Image}}'";

test('a session saved during an update completes the update', async () => {
  const lines = await shell(
    'mid-update.json',
    `lab status\nlab wait update shop_web completed\n${listServices}\n`,
  );
  expect(lines).toEqual(
    expect.arrayContaining([
      'time 00:22.277',
      'seed 11',
      'shop_web 3 no updating',
      'shop_web 3/3 nginx:1.28',
    ]),
  );
});

test('a session saved with faults still has them', async () => {
  // The managers restart from their disks, so only their new leader knows who is unreachable.
  expect(await shell('faults.json', 'lab status\nlab wait 30s\nlab status\n')).toEqual(
    expect.arrayContaining([
      'time 00:50.619',
      'seed 12',
      'manager3 on down active Unreachable',
      'worker1 off down active',
      'worker2 frozen down active web.1',
      'worker4 on ready drain',
    ]),
  );
});

test('a session saved with faults recovers when they end', async () => {
  const listNodes = "docker node ls --format '{{.Hostname}} {{.Status}} {{.Availability}}'";
  const lines = await shell('faults.json', `lab repair; sleep 60\n${listNodes}\n${listServices}\n`);
  expect(lines.filter((line) => line.endsWith(' Ready Active'))).toHaveLength(6);
  expect(lines).toEqual(expect.arrayContaining(['worker4 Ready Drain', 'web 5/5 nginx:1.27']));
});

test('a plan passes in the same virtual time, once its database has a password', async () => {
  expect((await swarmlab('run', 'plan.json', '--quiet')).code).toBe(1);
  const { code, out } = await swarmlab('run', withPassword('plan.json'), '--quiet', '--json');
  expect(JSON.parse(out)).toMatchObject({
    passed: true,
    assertions: 6,
    time: 70_000_000,
  });
  expect(code).toBe(0);
});

test('a plan with a line on another machine passes', async () => {
  expect(await swarmlab('run', 'linked-plan.json')).toMatchObject({
    code: 0,
    out: expect.stringContaining('docker service create -d --name web --replicas 4 nginx'),
  });
});

test('a link has that plan', async () => {
  const { plan } = await readLink(read('link.txt').trim());
  expect(checkPlan(plan)).toEqual(readPlan(read('linked-plan.json')));
});

test('the page opens that link, and says that its version produced a different run', async () => {
  const { branches, notice } = await openWorld({ kind: 'link', text: read('link.txt').trim() });
  expect(branches).toHaveLength(1);
  expect(notice).toEqual({ what: 'differs', release: '0.1.0' });
});

test('the results of a shard are merged, and its failure is reproduced once its database has a password', async () => {
  const junit = join(folder, 'results.xml');
  const shard = withPassword('shard-2-of-2.json');
  const { code, out, err } = await swarmlab('campaign', 'merge', shard, '--junit', junit);
  expect(out).toContain('12 seeds: 10 passed, 2 failed');
  const failed = readFileSync(junit, 'utf8').matchAll(/<testcase [^>]*"seed (\d+)"[^>]*>\s*<failure/g);
  expect([...failed].map(([, seed]) => seed)).toEqual(['20', '24']);
  expect(out).toMatch(/'db keeps its data'.*docker service create .*--name db/s);
  expect(out + err).toMatch(/shard.* missing/);
  expect(code).toBe(1);
});

test('a stack file is checked with the swarmlab.yml beside it', async () => {
  const { code, out } = await swarmlab('check', 'shop.yml', '--verbose');
  expect(out).toContain('3 managers and 2 workers');
  expect(out).toMatch(/\bapi .*\(update-loses\)/);
  expect(out).toContain('responds only after 12s');
  expect(out).toMatch(/Accepted:\s+- ledger .*it is restored from a backup/);
  expect(code).toBe(1);
});
