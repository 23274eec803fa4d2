// The files that release 2.1.0 wrote.

import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { readLink } from '../../src/lab/session/plan/link.ts';
import { filesOf } from './files.ts';

const { folder, shell, swarmlab } = filesOf('2.1.0');

test('a session with a returning manager answers through it, and its database keeps its data', async () => {
  const lines = await shell(
    'returning.json',
    `sleep 240; curl -fsS -o /dev/null manager3:8080; echo web=$?
    lab reboot worker1; sleep 240
    docker service ls --format '{{.Name}} {{.Replicas}} {{.Image}}'
    echo orders=$(lab volume worker1 pg orders)\n`,
  );
  expect(lines).toEqual(expect.arrayContaining(['web=0', 'db 1/1 postgres:16', 'orders=42']));
});

test('a counterexample with a variable still fails', async () => {
  const flags = ['--seeds', '1', '--fault-kinds', 'crash', '--bail', '--regressions', 'regressions.json'];
  const { code, out } = await swarmlab('campaign', 'shop.sh', '--set', 'REPLICAS=1', ...flags);
  expect([code, out]).toEqual([1, expect.stringMatching(/saved counterexample.*1 failed/i)]);
});

test('a link has its watched moment, and its plan still violates the property', async () => {
  const address = readFileSync(join(folder, 'link.txt'), 'utf8').trim();
  const { plan, watched } = await readLink(address.slice(address.indexOf('#') + 1));
  expect(watched).toEqual({ at: 19_758_109 });
  writeFileSync(join(folder, 'linked.json'), JSON.stringify(plan));
  const { code, out, err } = await swarmlab('run', 'linked.json', '--quiet');
  expect([code, out + err]).toEqual([1, expect.stringContaining('"web.running >= 1 within 10s" is violated')]);
});
