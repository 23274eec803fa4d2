// Runs the `swarmlab` command as a user does, in a new process, and measures that process.

import { ok } from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { Readable } from 'node:stream';
import { text } from 'node:stream/consumers';

export interface Usage {
  /** User and system time of all threads, in seconds. */
  readonly cpu: number;
  /** Peak resident memory, in MB. */
  readonly memory: number;
}

/** Preloaded into the process: Node.js does not report the resource usage of a child. */
const reporter = `import { writeSync } from 'node:fs';
process.on('exit', () => writeSync(3, JSON.stringify(process.resourceUsage())));`;

/** With these flags, Node.js writes its usage to file descriptor 3, for `parseUsage`. */
export const usageFlags = ['--import', `data:text/javascript,${encodeURIComponent(reporter)}`];

export function parseUsage(written: string): Usage {
  const { userCPUTime, systemCPUTime, maxRSS }: NodeJS.ResourceUsage = JSON.parse(written);
  return { cpu: (userCPUTime + systemCPUTime) / 1e6, memory: (maxRSS * 1_024) / 1e6 };
}

/** @param cwd the folder of a build */
export async function measureCommand(cwd: string, args: readonly string[]): Promise<Usage> {
  const child = spawn(process.execPath, [...usageFlags, 'dist/cli.js', ...args], {
    cwd,
    stdio: ['ignore', 'ignore', 'inherit', 'pipe'],
    env: { ...process.env, NODE_OPTIONS: '' },
  });
  const [, , , report] = child.stdio;
  ok(report instanceof Readable);
  const [written, [status]] = await Promise.all([text(report), once(child, 'close')]);
  if (status !== 0) throw new Error(`swarmlab ${args.join(' ')} exited with ${status} in ${cwd}`);
  return parseUsage(written);
}

export function usageText({ cpu, memory }: Usage): string {
  return `${cpu.toFixed(1)} s, ${memory.toFixed(0)} MB`;
}
