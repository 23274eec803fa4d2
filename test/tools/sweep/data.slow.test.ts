// Searches check the data of a script's services by default, and no report or pass hides its loss.

import { describe, expect, test } from 'vitest';
import { inProcessWith } from '../../apps/cli/in-process.ts';
import { folderWith } from '../project/folders.ts';
import { unwrapped } from '../report/unwrapped.ts';

const inProcess = inProcessWith();

const create = (flags: string, image = 'app:1') =>
  `docker service create -q --name db --constraint node.role==worker ${flags} ${image}`;
const postgres = '-e POSTGRES_PASSWORD=x postgres:16';
const volume = '--mount src=pg,dst=/data';
const onShare = 'volume-opt=type=nfs,volume-opt=o=addr=10.0.0.9,volume-opt=device=:/db';

async function report(script: string, ...args: string[]): Promise<string> {
  const folder = folderWith({ 'a.sh': `lab cluster --managers 1 --workers 2\n${script}` });
  const { out, err } = await inProcess([...args, 'a.sh'], folder);
  return unwrapped(out + err);
}

const campaign = [
  'campaign',
  '--seeds',
  '1',
  '--processes',
  '1',
  '--fault-kinds',
  'crash',
  '--concurrent',
  '1',
];
const tolerance = ['tolerance', '--seeds', '1', '--processes', '1', '--spare', 'managers', '--require', '1'];
const crashOfDb = "lab crash $(docker service ps db --format '{{.Node}}'); sleep 60";

describe('a search without properties', () => {
  test.each([
    [campaign, create(volume)],
    [campaign, create('', postgres)],
    [tolerance, create(volume)],
  ])('%j finds the loss of data of `%s`', async (args, script) => {
    expect(await report(script, ...args)).toMatch(/property db keeps its data(?:: violated| fails with)/);
  });

  test('passes for a service that waits for its machine', async () => {
    const text = await report(create(`${volume} --constraint node.hostname==worker1`), ...campaign);
    expect(text).toContain('db keeps its data');
    expect(text).not.toContain('FAILED');
  });

  test.each([
    create(`${volume},${onShare}`),
    create(`${volume},readonly`),
    create(`${volume} --mode global`),
    create('--mount src=pg,dst=/var/cache/app'),
    create('', 'redis:7'),
    create('', 'postgres:16 sleep 1d'),
  ])('finds no data in `%s`', async (script) => {
    expect(await report(script, ...campaign)).not.toMatch(/its data|FAILED/);
  });
});

describe('a pass', () => {
  const run = (script: string) => report(script, 'run', '--property', 'db.running >= 1 within 2m');

  test('says that data was lost', async () => {
    expect(await run(`${create(volume)}; ${crashOfDb}`)).toContain('db has lost its data in this test');
  });

  test('says so although no manager runs at the end', async () => {
    expect(await run(`${create(volume)}; ${crashOfDb}; lab crash manager1`)).toContain(
      'db has lost its data in this test',
    );
  });

  test('says so in a run without any check', async () => {
    expect(await report(`${create(volume)}; ${crashOfDb}`, 'run')).toContain(
      'db has lost its data in this test',
    );
  });

  test.each([
    `${create(`${volume},${onShare}`)}; ${crashOfDb}`,
    `${create(volume)}; lab crash manager1; sleep 5; lab restart manager1; sleep 30`,
  ])('says nothing about data after `%s`', async (script) => {
    expect(await run(script)).not.toContain('its data');
  });
});

test('an outage that ends on an empty volume has not simply ended', async () => {
  const text = await report(create(volume), ...campaign, '--property', 'db.running >= 1 within 10s');
  expect(text).toMatch(/outage \d+s, and the service returns without its data/);
  expect(text).toMatch(/data db.1 starts on worker\d without its data: the data in pg stays on worker\d\./);
});

test('a repair just before an outage does not make it look short', async () => {
  const args = ['run', '--property', 'db.running <= 1', '--faults', 'isolate worker2 at 0s for 15s'];
  expect(await report(create(''), ...args)).toContain('under 1s, but it lasts as long as the fault');
});

test('a report names each machine on which a task has started empty', async () => {
  const script = `lab node add worker3; ${create(volume)}
    lab property 'db.running >= 1 within 5s'
    lab image app:2 --exit 1 --after 0s
    docker service update -d --image app:2 db; sleep 60`;
  const text = await report(script, 'run');
  const machines = [...text.matchAll(/db.1 starts on (worker\d) without its data/g)].map(([, name]) => name);
  expect(new Set(machines).size).toBe(2);
});
