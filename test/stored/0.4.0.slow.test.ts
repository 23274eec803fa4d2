// The files that release 0.4.0 wrote.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { filesOf } from './files.ts';

const { folder, shell, swarmlab } = filesOf('0.4.0');

test('a session that was saved during a reboot and an update goes on', async () => {
  const lines = await shell(
    'rebooting.json',
    'sleep 300; docker service ls; docker node ls | grep -c Ready\n',
  );
  expect(lines.join('\n')).toMatch(/web +replicated +4\/4 +nginx:1\.28.*\n6\n$/s);
});

test('the shards of a campaign have the same passed and failed seeds', async () => {
  const summaries = [1, 2].map((n) =>
    JSON.parse(
      readFileSync(join(folder, `campaign-${n}.json`), 'utf8')
        .trim()
        .split('\n')
        .at(-1) ?? '',
    ),
  );
  const { out } = await swarmlab('campaign', 'merge', 'campaign-1.json', 'campaign-2.json', '--json');
  expect(JSON.parse(out)).toMatchObject({
    passed: summaries[0].passed + summaries[1].passed,
    failed: summaries.flatMap(({ failed }) => failed).sort((a, b) => a - b),
  });
});

test('the shards of a search have their answer', async () => {
  const { code, out } = await swarmlab(
    'tolerance',
    'merge',
    'tolerance-1.json',
    'tolerance-2.json',
    '--json',
  );
  expect([code, JSON.parse(out)]).toMatchObject([0, { minimalFailures: [['worker1']], complete: true }]);
});

test('a baseline accepts its finding', async () => {
  expect(await swarmlab('check', 'shop.yml')).toMatchObject({
    code: 0,
    out: expect.stringContaining('accepted'),
  });
});
