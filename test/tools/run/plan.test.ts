// The plan runner: its output, how a run ends, and how plan files are recognized.

import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, test } from 'vitest';
import { readPlan } from '../../../src/lab/session/plan/read.ts';
import { fileKindOf } from '../../../src/tools/io/file-kind.ts';
import { runPlan } from '../../support/run-script.ts';

type Line = readonly [at: string, on: string, type: string];

async function run(lines: readonly Line[], more = {}, seed = '1') {
  const plan = readPlan(
    JSON.stringify({
      swarmlab: 'plan',
      cluster: { managers: 1, workers: 2 },
      lines: lines.map(([at, on, type]) => ({ at, on, type })),
      ...more,
    }),
  );
  let [out, err] = ['', ''];
  const outcome = await runPlan(plan, {
    seed,
    out: (text) => {
      out += text;
    },
    err: (text) => {
      err += text;
    },
  });
  return { ...outcome, out, err };
}

test('the output of several terminals is interleaved', async () => {
  const { out, err, exitCode } = await run([
    ['5s', 'worker1', 'sleep 3; hostname'],
    ['6s', 'worker2', 'sleep 1; hostname; hostname'],
    ['4s', 'worker2', 'hostname'],
  ]);
  expect(out.split('\n')).toEqual([
    '00:04.000 worker2:~$ hostname',
    'worker2',
    '00:05.000 worker1:~$ sleep 3; hostname',
    '00:06.000 worker2:~$ sleep 1; hostname; hostname',
    'worker2',
    'worker2',
    '==> worker1 <==',
    'worker1',
    '',
  ]);
  expect([exitCode, err]).toEqual([0, '']);
});

describe('the end of a run', () => {
  test('comes when every line has finished, or at `until`', async () => {
    expect((await run([['5s', 'worker1', 'sleep 3']])).time).toBe(8_000_000);
    const { time, out } = await run(
      [
        ['5s', 'worker1', 'sleep 300'],
        ['21s', 'worker2', 'hostname'],
      ],
      { until: '20s' },
    );
    expect([time, out.split('\n').length]).toEqual([20_000_000, 2]);
  });

  test('reports a failed assertion, after the remaining lines have run', async () => {
    const { out, err, exitCode, assertions } = await run([
      ['5s', 'manager1', 'lab expect leader worker1'],
      ['6s', 'manager1', 'lab expect leader manager1'],
    ]);
    expect(err).toBe('at 00:05.000: expected leader worker1, but the leader is manager1\n');
    expect([exitCode, assertions]).toEqual([1, 1]);
    expect(out).toContain('00:06.000 manager1:~$');
  });

  test('reports a line that cannot be run', async () => {
    const { err, exitCode } = await run([
      ['5s', 'manager1', 'lab cluster --workers 1'],
      ['6s', 'worker2', 'hostname'],
    ]);
    expect(err).toBe(
      'at 00:06.000: there is no machine worker2; there are manager1, manager2, manager3 and worker1\n',
    );
    expect(exitCode).toBe(1);
  });
});

describe('a file', () => {
  const folder = mkdtempSync(join(tmpdir(), 'swarmlab-plans-'));
  afterAll(() => rmSync(folder, { recursive: true, force: true }));
  const text = '{\r\n  "swarmlab": "plan",\r\n  "lines": []\r\n}\r\n';
  test.each([
    ['a.json', text, 'plan'],
    ['mark', `\ufeff${text}`, 'plan'],
    ['utf16', Buffer.from(`\ufeff${text}`, 'utf16le'), 'plan'],
    ['a.sh', '{ true; }', 'script'],
    ['a.ts', 'export default {}', 'scenario'],
  ])('is recognized by its content: %s', (name, content, kind) => {
    writeFileSync(join(folder, name), content);
    expect(fileKindOf(join(folder, name))).toBe(kind);
  });
});
