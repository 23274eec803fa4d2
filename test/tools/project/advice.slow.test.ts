// A project is deployed from copies of its files, whose names mean nothing to the user.

import { expect, test } from 'vitest';
import { inProcess } from '../../apps/cli/in-process.ts';
import { folderWith } from './folders.ts';

test('advice does not name the copy of a stack file', async () => {
  const folder = folderWith({
    'auth.yml': 'services: {login: {image: nginx}}',
    'a.sh': `docker service update -d --constraint-add node.hostname==gone auth_login; sleep 20
      lab explain auth_login`,
  });
  const { out } = await inProcess(['run', 'a.sh', '--project', 'auth.yml'], folder);
  expect(out).toContain('the stack file');
  expect(out).not.toContain('stack.yml');
});
