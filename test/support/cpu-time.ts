// Measures the CPU time of each test file, for slowest-files.ts.

import { existsSync, readFileSync } from 'node:fs';
import process from 'node:process';
import { afterAll } from 'vitest';

declare module 'vitest' {
  interface TaskMeta {
    cpuSeconds?: number;
  }
}

const stat = '/proc/self/stat';

/** Of all threads of this process and, on Linux, of the child processes that have ended. */
function cpuSeconds(): number {
  const { user, system } = process.cpuUsage();
  // The fields `cutime` and `cstime`, in hundredths of a second. The name of the process before them may have spaces.
  const children = existsSync(stat)
    ? readFileSync(stat, 'utf8')
        .replace(/^.*\) /s, '')
        .split(' ')
        .slice(13, 15)
    : [];
  return children.reduce((sum, ticks) => sum + Number(ticks) / 100, (user + system) / 1e6);
}

/** Call it before the test file is loaded. */
export function measureCpuTime(): void {
  const start = cpuSeconds();
  // biome-ignore lint/correctness/noEmptyPattern: Vitest reads the fixtures of a hook from this pattern
  afterAll(({}, file) => {
    file.meta.cpuSeconds = cpuSeconds() - start;
  });
}
