// The files that release 0.9.0 wrote.

import { expect, test } from 'vitest';
import { inProcess } from '../apps/cli/in-process.ts';
import { filesOf } from './files.ts';

const { released, shell } = filesOf('0.9.0');

test('a session that was saved with a changed address and an update continues', async () => {
  const lines = await shell('mid-update.json', 'docker node ls\nlab repair\nsleep 400\ndocker service ls\n');
  expect(lines.join('\n')).toMatch(/manager3 .*Unreachable[\s\S]* web .*4\/4 nginx:1.28/);
});

test('the plan of a scenario replays as chapters', async () => {
  const { code, out } = await inProcess(['run', 'story.json', '--chapters'], released);
  expect([code, out]).toEqual([0, expect.stringContaining('disk=ssd')]);
});

test('the shards of a campaign merge to a pass', async () => {
  const { code, err } = await inProcess(['campaign', 'merge', 'shard-1.jsonl', 'shard-2.jsonl'], released);
  expect([code, err]).toEqual([0, '']);
});

test('a shard of a tolerance search still says which set breaks a limit only in a slow join', async () => {
  const { out } = await inProcess(['tolerance', 'merge', 'slow-join-shard.json', '--json'], released);
  expect(JSON.parse(out).complete).toBe(true);
  expect(out).toContain('is broken by worker1 only when a node waits 30s');
});
