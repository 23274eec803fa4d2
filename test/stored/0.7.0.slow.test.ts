// The files that release 0.7.0 wrote.

import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { readLink } from '../../src/lab/session/plan/link.ts';
import { filesOf } from './files.ts';
import { inFullRun } from '../support/tiers.ts';

const { released, folder, shell, swarmlab } = filesOf('0.7.0');
const property = 'http://wiki.example responds within 2m';

test('a project is deployed with its script, its proxy settings and its machine size', async () => {
  const lines = [
    "docker node inspect worker1 --format 'cpus={{.Description.Resources.NanoCPUs}}'",
    'curl -fsS -o /dev/null http://wiki.example; echo wiki=$?',
    'curl -fsS -o /dev/null http://admin.example:8080; echo admin=$?',
  ];
  writeFileSync(join(folder, 'look.sh'), lines.join('\n'));
  const { code, out } = await swarmlab('run', 'look.sh', '--project', 'site');
  expect([code, out]).toEqual([0, expect.stringMatching(/cpus=2000000000.*wiki=0.*admin=0/s)]);
});

test('a project with a deploy script and proxy settings passes', inFullRun, async () => {
  const { code, out } = await swarmlab('check', 'site', '--json');
  expect(code).toBe(0);
  const downWithDatabase = expect.objectContaining({
    hop: 'wiki_db',
    with: expect.arrayContaining(['worker1']),
  });
  const faults = expect.objectContaining({ state: 'down', at: expect.arrayContaining([downWithDatabase]) });
  expect(JSON.parse(out)).toMatchObject({
    machineSize: { cpus: 2 },
    addresses: expect.arrayContaining(
      ['http://wiki.example', 'http://admin.example:8080'].map((address) =>
        expect.objectContaining({ address, service: 'wiki_web', faults }),
      ),
    ),
  });
});

test('a session that was saved with a crashed machine and an update continues', async () => {
  const commands = [
    'lab status; lab repair; sleep 300',
    'curl -fsS -o /dev/null http://wiki.example; echo wiki=$?',
    'curl -fsS -o /dev/null http://admin.example:8080; echo admin=$?',
    "docker service ls --format '{{.Name}} {{.Replicas}} {{.Image}}'",
    'docker run --rm shop/migrate:1 2>&1; echo migrate=$?',
  ];
  const off = expect.stringMatching(/^worker1 off/);
  expect(await shell('crashed.json', `${commands.join('\n')}\n`)).toEqual(
    expect.arrayContaining([off, 'wiki=0', 'admin=0', 'wiki_web 1/1 wiki/web:8', 'migrate=3']),
  );
});

test('a plan with routes passes, and ends with worker1 off', async () => {
  expect(await swarmlab('run', 'plan.json')).toMatchObject({
    code: 0,
    out: expect.stringMatching(/worker1 +off/),
  });
});

test('the plan of a link violates its property', async () => {
  const address = readFileSync(join(released, 'link.txt'), 'utf8').trim();
  const { plan } = await readLink(address.slice(address.indexOf('#') + 1));
  writeFileSync(join(folder, 'linked.json'), JSON.stringify(plan));
  const { code, err } = await swarmlab('run', 'linked.json');
  expect([code, err]).toEqual([1, expect.stringContaining(`"${property}" is violated`)]);
});

test('a saved counterexample runs first, and fails', async () => {
  const flags = '--seeds 1..2 --shard 1/2 --fault-kinds crash --bail --json --regressions regressions.json';
  const { code, out } = await swarmlab('campaign', 'site', '--property', property, ...flags.split(' '));
  const [saved] = JSON.parse(readFileSync(join(released, 'regressions.json'), 'utf8')).counterexamples;
  expect([code, JSON.parse(out.split('\n')[0] ?? '')]).toMatchObject([
    1,
    { passed: false, run: expect.stringContaining(saved.faults) },
  ]);
});

test('a merged shard keeps the run in which worker1 joins its overlay network slowly', async () => {
  const { out } = await swarmlab('tolerance', 'merge', 'slow-join-shard.json', '--json');
  const shard = JSON.parse(readFileSync(join(released, 'slow-join-shard.json'), 'utf8'));
  expect(shard.minimalFailures).toEqual([['worker1'], ['worker2']]);
  expect(JSON.parse(out).minimalFailures).toEqual(shard.minimalFailures);
});

test('the progress in lessons and exercises is kept', async () => {
  cpSync(join(released, 'progress.json'), join(folder, 'swarmlab/progress.json'));
  const lines = (await swarmlab('learn', '--lang', 'en')).out.split('\n');
  expect(lines.filter((line) => line.includes('['))).toEqual(
    [/ 1 .*\[done\]$/, / 24 .*\[step 3 of/, /e12 .*\[done/].map((line) => expect.stringMatching(line)),
  );
});
