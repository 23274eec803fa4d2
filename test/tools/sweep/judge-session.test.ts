// The verdicts of a served swarm.

import { expect, test } from 'vitest';
import { parseProperty } from '../../../src/lab/properties/conditions/parse.ts';
import { Session } from '../../../src/lab/session/session.ts';
import { judgeSession } from '../../../src/tools/sweep/judge-session.ts';

test('each property gets one verdict, and a malformed one is not tested', () => {
  const session = new Session({ seed: '1', cluster: { managers: 1 }, fresh: false });
  for (const text of ['has quorum', 'has quorum', 'never leader'])
    session.properties.add(parseProperty(text));
  session.properties.reject('web respond', 'it is malformed');
  const { now: at } = session.swarm.world;
  expect(judgeSession(session, {}).verdicts).toEqual([
    { property: 'never leader', verdict: 'violated', found: 'the leader is manager1', at },
    { property: 'web respond', verdict: 'not tested', found: 'it is malformed', at },
    { property: 'has quorum', verdict: 'held' },
  ]);
});
