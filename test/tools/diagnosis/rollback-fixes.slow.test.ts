// The fixes about rollbacks, for a service of a stack file. Each is made from its printed words, and run again.

import { expect, test } from 'vitest';
import { inProcessWith } from '../../apps/cli/in-process.ts';
import { fixesIn, partsOf, type Sources, withParts } from '../../pairs/apply-fix.ts';
import { folderWith } from '../project/folders.ts';

const inProcess = inProcessWith('fix');

async function run({ sh = '', yml = '' }: Sources) {
  const { code, out, err } = await inProcess(['run', 'a.sh'], folderWith({ 'a.sh': sh, 'shop.yml': yml }));
  return { code, fixes: fixesIn(out + err) };
}

const stack = (keys: string) => `services:\n  web: { image: "web:$TAG", ${keys} }\nvolumes: { rows: {} }`;
const script = (...lines: string[]) =>
  [
    'lab cluster --managers 1 --workers 0; lab image web:1 --stop 5s; lab image web:2 --stop 5s',
    'TAG=1 docker stack deploy -q --detach=false -c shop.yml shop',
    ...lines,
  ].join('\n');
const rollback = script(
  'TAG=2 docker stack deploy -q --detach=false -c shop.yml shop',
  "lab property 'shop_web.running >= 1'; docker service rollback -q shop_web",
);
const badRelease = script(
  'lab image web:3 --exit 1 --after 30s; TAG=3 docker stack deploy -c shop.yml shop',
  "sleep 200; set -e; lab expect 'image shop_web web:1'",
);

test.each([
  [
    'Roll back one task of shop_web at a time (deploy: { rollback_config: { parallelism: 1 } }, or --set shop_web.rollback-parallelism=1)',
    rollback,
    'deploy: { replicas: 2, rollback_config: { parallelism: 2 } }',
  ],
  [
    'Roll shop_web back start-first (deploy: { rollback_config: { order: start-first } }, or --set shop_web.rollback-order=start-first)',
    rollback,
    'deploy: { replicas: 1 }',
  ],
  [
    'Let shop_web roll back a version that fails (deploy: { update_config: { failure_action: rollback, monitor: 2m } }, or --set shop_web.update-failure-action=rollback --set shop_web.update-monitor=2m)',
    badRelease,
    'deploy: { replicas: 1 }',
  ],
])('%s', async (expected, sh, keys) => {
  const flawed = { sh, yml: stack(keys) };
  const [fix = ''] = (await run(flawed)).fixes;
  expect(partsOf(fix)).toEqual([expect.stringContaining(expected)]);
  expect((await run(withParts(flawed, partsOf(fix)))).code).toBe(0);
});

test('a service with data is not rolled back start-first, because two tasks would share it', async () => {
  const yml = stack('volumes: ["rows:/data"]');
  expect(await run({ sh: rollback, yml })).toEqual({ code: 1, fixes: [] });
});
