// The check that the page's editor runs.

import { assert, expect, test } from 'vitest';
import type { CheckProgress } from '../../../../src/apps/web/protocol.ts';
import { check } from '../../../../src/apps/web/worker/check.ts';

test('reports progress, then the findings and the fixed file', async () => {
  const text =
    'services:\n  db:\n    image: postgres:16\n    volumes: [data:/var/lib/postgresql/data]\nvolumes:\n  data:\n';
  const received: CheckProgress[] = [];
  await check({ name: 'shop.yml', stack: 'shop', text, language: 'en' }, (progress) =>
    received.push(progress),
  );
  expect(received[0]?.kind).toBe('trial');
  const last = received.at(-1);
  assert(last?.kind === 'report');
  expect(last.report).toMatch(/^1 {2}error: .*\(data-left-behind\)\n +where +shop\.yml:4$/m);
  expect(last.fixed).toContain('node.labels.shop_db');
});
