// A database of a saved session has initialised its volume, although the release that saved it wrote no file for that.

import { expect, test } from 'vitest';
import { Session } from '../../src/lab/session/session.ts';
import { type } from '../support/typist.ts';
import { releasedSession } from './sessions.ts';

// The service `db` on worker1 and the container `shop` on manager1 have no password, and their volumes have no file.
test.each([
  [['lab reboot worker1 manager1']],
  [['docker service update -d --force db', 'docker restart shop']],
])('they start again after %j', (lines) => {
  const session = new Session({ seed: '1', cluster: { managers: 1 }, fresh: true });
  session.load(releasedSession(19, 'empty-volumes'));
  for (const line of [...lines, 'lab wait 3m', 'docker pull alpine']) type(session, line);
  expect(type(session, "docker service ls --format '{{.Replicas}}'")).toBe('1/1\n');
  expect(type(session, "docker inspect -f '{{.State.Status}}' shop")).toBe('running\n');
  expect(type(session, 'docker run --rm -v unused:/files alpine ls /files')).toBe('');
});
