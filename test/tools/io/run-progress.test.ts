// The progress line of a long run, as a terminal shows it.

import { Terminal } from '@xterm/headless';
import { expect, onTestFinished, test } from 'vitest';
import { Progress } from '../../../src/tools/io/progress.ts';
import { TerminalProgress } from '../../../src/tools/io/run-progress.ts';
import { type OutputStream, StatusLine } from '../../../src/tools/io/status-line.ts';
import { scriptWorkload } from '../../../src/tools/run/script-workload.ts';
import { runTest } from '../../../src/tools/run/test.ts';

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

/** @param step the wall-clock milliseconds that each event takes */
async function runWithProgress(step: number, lastLine = 'sleep 5m') {
  const { screen, line } = setUp();
  let now = 0;
  Progress.display = new TerminalProgress(line, () => {
    now += step;
    return now;
  });
  onTestFinished(() => {
    Progress.display = undefined;
  });
  const text = `docker service create -q --name web --replicas 3 nginx\n${lastLine}`;
  const workload = scriptWorkload({ file: 'a.sh', text, cluster: { managers: 1, workers: 1 } }, () => {});
  const { session } = await runTest({ workload, seed: '1' });
  return { digest: session.swarm.world.digest, shown: await screen() };
}

test('only a long run shows its progress, which does not change the run', async () => {
  const { digest, shown } = await runWithProgress(0.01);
  expect(shown).toBe('');
  expect(await runWithProgress(100)).toEqual({
    digest,
    shown: expect.stringMatching(/^\d+ s wall, 0\d:\d\d\.\d{3} virtual, in sleep 5m, 3 tasks running$/),
  });
});

test.each([
  ['docker service create -q --name db postgres', 'waiting for db to converge'],
  ['lab wait 5m', 'in lab wait 5m'],
])('the line says what `%s` waits for', async (command, wait) => {
  expect((await runWithProgress(100, command)).shown).toContain(`virtual, ${wait}, `);
});

test('a bar that stands still gives way to the time that has passed', async () => {
  const { screen, line } = setUp();
  let now = 0;
  const display = new TerminalProgress(line, () => now);
  display.drawBar({ share: 0.5, text: '1 of 2 runs' });
  now = 1_000;
  display.onIdle();
  expect(await screen()).toBe(`${'█'.repeat(10)}${'░'.repeat(10)} 1 of 2 runs`);
  now = 5_000;
  display.onIdle();
  expect(await screen()).toBe('1 of 2 runs: 5 s wall, waiting for the next result');
  display.drawBar();
  expect(await screen()).toBe('');
});
