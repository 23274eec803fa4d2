// R-D11: the order of the services in `docker stack deploy`. The suite `odds` compares its odds with the recording.

import { expect, test } from 'vitest';
import { createLab } from '../../../src/index.ts';
import { RunRecord } from '../../../src/lab/explain/record.ts';
import { harmfulRaces } from '../../../src/tools/campaign/saved.ts';
import { commandsOnScripts } from '../../tools/sweep/commands.ts';
import { explainIn } from '../explain/harness.ts';
import { styleViolations } from '../explain/style-rules.ts';
import { runWith, sessionAfter } from './run.ts';

const stack = (api: string, proxy: string): string =>
  `{ services: { api: { image: app, ports: [${api}] }, proxy: { image: app, ports: [${proxy}] } } }`;
const deploy = (text: string): string => `echo '${text}' | docker stack deploy -d -c - shop`;
const [onApi, onProxy] = [stack('"8080:80"', ''), stack('', '"8080:80"')];
const cluster = 'lab cluster --managers 1 --workers 0';
const move = ['set -e', cluster, deploy(onApi), deploy(onProxy), 'lab wait all converged'];
const seeds = Array.from({ length: 12 }, (_, i) => String(i + 2));

const { run, campaign } = commandsOnScripts();

async function ordersOf(script: string, chosen: readonly string[]): Promise<string[]> {
  const orders: string[] = [];
  for (const seed of chosen) {
    const { out } = await runWith(script, {}, { seed });
    orders.push(Array.from(out.matchAll(/service shop_(\w+)/g), ([, name]) => name).join(' '));
  }
  return orders;
}

const three = deploy('{ services: { web: { image: app }, db: { image: app }, api: { image: app } } }');

test('the seeds give the rotations of the order in the file', async () => {
  expect(new Set(await ordersOf(`${cluster}; ${three}`, seeds))).toEqual(
    new Set(['web db api', 'db api web', 'api web db']),
  );
});

test('seed 1, the seeds with `@1.1` and `never` keep the order by name', async () => {
  expect(await ordersOf(`${cluster}; ${three}`, ['1', '2@1.1'])).toEqual(['api db web', 'api db web']);
  expect(await ordersOf(`${cluster}; lab race deploy-order never; ${three}`, ['2'])).toEqual(['api db web']);
});

test('a created lab has the order of a script with the same seed', async () => {
  const text = three.split("'")[1] ?? '';
  const orders = seeds.map((seed) => {
    const lab = createLab({ managers: 1, workers: 0, seed });
    const out = lab.docker('stack deploy -d -c - shop', { stdin: text });
    return Array.from(out.matchAll(/service shop_(\w+)/g), ([, name]) => name).join(' ');
  });
  expect(orders).toEqual(await ordersOf(`${cluster}; ${three}`, seeds));
});

test('a pass that has moved a port in one order has a caveat, and one that moves none has not', async () => {
  expect(await run(move)).toMatchObject({ code: 0, text: expect.stringContaining('deploy-order') });
  expect((await run(move.toSpliced(3, 1))).text).not.toContain('deploy-order');
});

test('a search tries the order in which the port is still in use', async () => {
  const { code, text } = await campaign(move, { seeds: ['1'] });
  expect(code).toBe(1);
  expect(text).toContain('race deploy-order always');
});

test('the failure and the explanation name the race', async () => {
  const script = [cluster, deploy(onApi), 'lab race deploy-order always', deploy(onProxy)].join('\n');
  expect((await runWith(script)).all).toMatch(/moves port 8080 from shop_api to shop_proxy.*deploy-order/);
  const record = RunRecord.of((await sessionAfter(script)).session.swarm.world);
  const explanation = explainIn(record, 'shop_proxy');
  expect(explanation.rule?.reference).toBe('R-D11');
  expect(styleViolations(record, explanation)).toEqual([]);
});

test('a saved counterexample lists the race if it has changed the order, even without harm', async () => {
  const racesAfter = async (seed: string) =>
    harmfulRaces((await sessionAfter(`${cluster} --seed ${seed}; ${three}`)).session.metRaces);
  expect(await racesAfter('1')).toEqual({});
  expect(await racesAfter('2')).toEqual({ races: ['deploy-order'] });
  expect((await run([`${cluster} --seed 2`, three, 'lab wait all converged'])).text).not.toContain(
    'deploy-order',
  );
});
