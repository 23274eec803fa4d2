// A workload's fault that changes nothing gets one caveat. A repair gets none.
// The scripts have no check, so they pass. test/tools/sweep/untested.slow.test.ts has those that fail.

import { expect, test } from 'vitest';
import { createLab, type LabOptions } from '../../../src/apps/library/create-lab.ts';
import type { Caveat } from '../../../src/tools/sweep/caveats.ts';
import { captured } from '../../apps/cli/captured.ts';
import { inProcess } from '../../apps/cli/in-process.ts';
import { folderWith } from '../../tools/project/folders.ts';

async function caveatsOf(lines: string, ...flags: string[]): Promise<readonly string[]> {
  const script = `lab cluster --managers 1 --workers 2\n${lines.replaceAll('; ', '\n')}\n`;
  const { out, code } = await inProcess(['run', 'a.sh', '--json', ...flags], folderWith({ 'a.sh': script }));
  expect(code).toBe(0);
  const { caveats = [] }: { caveats?: { id: string; text: string }[] } = JSON.parse(out);
  return caveats.flatMap(({ id, text }) => (id === 'fault-hit-nothing' ? text : []));
}

test.each([
  'crash worker1',
  'pause worker1',
  'isolate worker1',
  'partition worker1 worker2',
  'cut worker1 worker2',
  'link worker1 worker2 --loss 5',
  'close-port worker1 7946',
  'clock worker1 --percent 50',
  'slow-disk worker1',
  'registry down',
  'change-address worker1 192.168.99.200',
])('only the second `lab %s` has a caveat', async (fault) => {
  expect(await caveatsOf(`lab ${fault}; lab ${fault}`)).toEqual([expect.stringMatching(/^a.sh: line 3: /)]);
});

test.each([
  'lab restart worker1 worker2',
  'lab restart --boot 5s worker1',
  'lab crash worker1; sleep 1; lab restart worker2; sleep 1; lab restart worker1',
  'lab crash worker1; lab wipe worker1; lab wipe worker1',
])('`%s` has one caveat', async (lines) => {
  expect(await caveatsOf(lines)).toHaveLength(1);
});

test.each([
  'lab crash worker1; lab restart worker1 worker2; sleep 1; lab restart worker1 worker2',
  'lab crash worker2; lab restart worker1; lab restart worker2',
  'lab crash worker2; for n in worker1 worker2; do lab restart $n; sleep 1; done',
  'lab crash worker1; lab repair; lab restart worker1',
  'lab restart --boot 5s worker1; lab crash worker1',
  'lab heal; lab repair; lab resume worker1; lab open-port worker1 80; lab registry up; lab clock worker1',
  'lab slow-disk worker1 --latency 1ms; lab link worker1 worker2 --loss 0',
])('`%s` has none', async (lines) => {
  expect(await caveatsOf(lines)).toEqual([]);
});

test('a crash has no caveat if an injected fault came first', async () => {
  const lines = 'lab faults begin; sleep 2; lab crash worker1; sleep 9';
  expect(await caveatsOf(lines, '--faults', 'crash worker1 at 1s for 5s')).toEqual([]);
});

test('a created lab passes with the caveat and its remedy', async () => {
  const lab = createLab({ managers: 1, workers: 1 });
  lab.restart('worker1');
  // A process prints each caveat only once, so the output depends on the tests before this one.
  await captured(async () => {
    const { passed, caveats } = lab.finish();
    expect(JSON.stringify(caveats)).toMatch(/`lab restart` changed nothing.*`lab reboot`.*`lab crash` first/);
    expect(passed).toBe(true);
    return 0;
  });
});

/** What a lab prints if it slows the disk of each machine twice. */
async function printedFor(machines: readonly string[], options: LabOptions = {}) {
  const lab = createLab({ managers: 1, workers: 3, ...options }).clone();
  for (const machine of [...machines, ...machines]) lab.slowDisk(machine, '1s');
  let caveats: readonly Caveat[] | undefined;
  const { err } = await captured(async () => {
    ({ caveats } = lab.finish());
    return 0;
  });
  return { err, caveats };
}

test('labs print a caveat once, whichever machines it is about, and can accept it', async () => {
  const accept = [{ caveat: 'fault-hit-nothing', reason: 'the faults are generated' }];
  expect(await printedFor(['worker1'], { accept })).toMatchObject({
    err: '',
    caveats: [{ accepted: 'the faults are generated' }],
  });
  const { err } = await printedFor(['worker1', 'worker2', 'worker3']);
  expect(err.match(/changed nothing.*/g)).toEqual([
    expect.stringContaining('(likewise worker2 and worker3)'),
  ]);
  expect(await printedFor(['manager1'])).toMatchObject({ err: '', caveats: [{}] });
  expect(() => createLab({ accept: [{ caveat: 'fault-hit-nothing', reason: '' }] })).toThrow(
    'needs a reason',
  );
});
