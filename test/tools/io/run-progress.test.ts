// The progress line of a long run, as a terminal shows it.

import { Terminal } from '@xterm/headless';
import { expect, test } from 'vitest';
import type { Scenario } from '../../../src/lab/api/scenario.ts';
import { progressOn } from '../../../src/tools/io/run-progress.ts';
import { type OutputStream, StatusLine } from '../../../src/tools/io/status-line.ts';
import { runScenario } from '../../../src/tools/run/scenario.ts';

/** Two streams that end on the same terminal, and a status line on it. */
function setUp({ isPiped = false, columns = 80 } = {}) {
  const terminal = new Terminal({ cols: columns, convertEol: true, allowProposedApi: true });
  const stream = (isTTY: boolean): OutputStream => ({
    isTTY,
    columns,
    write(chunk) {
      terminal.write(chunk);
      return true;
    },
  });
  const [stdout, stderr] = [stream(!isPiped), stream(true)];
  const screen = async (): Promise<string> => {
    await new Promise<void>((resolve) => terminal.write('', resolve));
    const { active } = terminal.buffer;
    const rows = Array.from({ length: active.length }, (_, y) => active.getLine(y)?.translateToString(true));
    return rows.join('\n').trimEnd();
  };
  return { stdout, stderr, screen, line: new StatusLine(stderr, [stdout]) };
}

test('the line stays below other output, and leaves no trace', async () => {
  const { stdout, stderr, screen, line } = setUp();
  line.update('a long status');
  line.update('status');
  stdout.write('out\n');
  stderr.write(new TextEncoder().encode('err\n'));
  expect(await screen()).toBe('out\nerr\nstatus');
  line.close();
  stdout.write('end\n');
  expect(await screen()).toBe('out\nerr\nend');
});

test('the line waits for an unfinished line of other output', async () => {
  const { stdout, screen, line } = setUp();
  line.update('status');
  stdout.write('waiting...');
  line.update('status');
  expect(await screen()).toBe('waiting...');
  stdout.write(' done\n');
  line.update('status');
  expect(await screen()).toBe('waiting... done\nstatus');
});

test('the line appears only while piped output pauses', async () => {
  const { stdout, screen, line } = setUp({ isPiped: true });
  line.update('status');
  stdout.write('out\n');
  line.update('status');
  expect(await screen()).toBe('out');
  line.update('status');
  expect(await screen()).toBe('out\nstatus');
});

test('the line does not wrap', async () => {
  const { screen, line } = setUp({ columns: 10 });
  line.update('0123456789abc');
  expect(await screen()).toBe('012345678');
});

const scenario: Scenario = {
  title: 'Three tasks',
  cluster: { managers: 1, workers: 1 },
  script(lab) {
    lab.service.create('web', { image: 'nginx', replicas: 3 });
    lab.wait('5m');
  },
};

/** @param step the wall-clock milliseconds that each event takes */
async function runWithProgress(step: number) {
  const { screen, line } = setUp();
  let now = 0;
  const progress = progressOn(line, () => {
    now += step;
    return now;
  });
  const { digest } = runScenario(scenario, { seed: '1', onStart: progress.watch });
  return { digest, shown: await screen() };
}

test('only a long run shows its progress, which does not change the run', async () => {
  const { digest } = runScenario(scenario, { seed: '1' });
  expect(await runWithProgress(0.01)).toEqual({ digest, shown: '' });
  expect(await runWithProgress(100)).toEqual({
    digest,
    shown: expect.stringMatching(/^0\d:\d\d\.\d{3} virtual, \d+ s wall, \d+ events, 3 tasks running$/),
  });
});
