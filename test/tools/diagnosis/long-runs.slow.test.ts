// What the report of a long run leaves out.

import { mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test, vi } from 'vitest';
import { RunRecord } from '../../../src/lab/explain/record.ts';
import { inProcessWith } from '../../apps/cli/in-process.ts';

const folder = mkdtempSync(join(tmpdir(), 'swarmlab-'));

async function reportOf(script: string, ...flags: string[]) {
  writeFileSync(join(folder, 'long.sh'), `lab cluster --managers 3 --workers 2\n${script}`);
  const recording = vi.spyOn(RunRecord, 'of').mockClear();
  const { err } = await inProcessWith('fix')(['run', 'long.sh', ...flags], folder);
  return { text: err.replace(/\s+/g, ' '), records: recording.mock.calls.length };
}

const scaledDown = (seconds: number) => `docker service create -d --name db --replicas 0 db:1
  sleep ${seconds}; lab expect 'db.running = 1'`;

test('a long run is not recorded, and its report names the command that explains it', async () => {
  expect(await reportOf(scaledDown(7200), '--verbose')).toEqual({
    text: expect.stringContaining('too long to explain here. Run `lab explain db` at the failure.'),
    records: 0,
  });
});

test('a short run is explained', async () => {
  const { text, records } = await reportOf(scaledDown(60));
  expect([text.includes('too long'), records > 0]).toEqual([false, true]);
});

test('an outage of an hour keeps its cause and its length', async () => {
  const { text } =
    await reportOf(`docker service create -d --name db --restart-delay 1h --constraint node.hostname==worker1 db:1
    lab wait converged db; lab property 'db.running = 1 within 50m'; lab kill db worker1; sleep 4000`);
  expect(text).toMatch(/db.1 was killed.* outage 1h\S* 1h db.1 waits for its restart delay/);
});
