// A file without which the deploy would fail is a condition of the result.

import { expect, test } from 'vitest';
import { inProcess } from '../../apps/cli/in-process.ts';
import { folderWith } from '../project/folders.ts';

const files = {
  'swarmlab.yml': 'managers: 1\nworkers: 0',
  'shop.yml': `
services:
  web: { image: example/web, env_file: [web.env, empty.env], configs: [site], secrets: [key] }
configs: { site: { file: conf/site.json } }
secrets: { key: { file: ./key.pem } }`,
  'empty.env': '',
};

test.each(['shop.yml', '.'])('the default report of %s names each missing file', async (path) => {
  const { code, out } = await inProcess(['check', path], folderWith(files));
  expect(out).toMatch(
    /only if +the missing file web\.env .*\(likewise\s+key\.pem\s+and\s+conf\/site\.json\)/s,
  );
  expect([code, out]).toEqual([0, expect.stringContaining('on the conditions below')]);
});

test('files that exist are not mentioned', async () => {
  const all = { ...files, 'web.env': 'A=1', 'conf/site.json': '{}', 'key.pem': 'x' };
  expect((await inProcess(['check', 'shop.yml', '--verbose'], folderWith(all))).out).not.toContain(
    'missing file',
  );
});
