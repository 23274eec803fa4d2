// Runs the `swarmlab` command as a user does, in a new process, and measures that process.

import { spawnSync } from 'node:child_process';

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

/** @param cli the `dist/cli.js` of a build */
export function measureCommand(cli: string, args: readonly string[]): Usage {
  const { status, stderr, output } = spawnSync(process.execPath, [...usageFlags, cli, ...args], {
    encoding: 'utf8',
    stdio: ['ignore', 'ignore', 'pipe', 'pipe'],
    env: { ...process.env, NODE_OPTIONS: '' },
  });
  if (status !== 0) throw new Error(`${cli} ${args.join(' ')} failed: ${stderr}`);
  return parseUsage(output[3] ?? '');
}

export function usageText({ cpu, memory }: Usage): string {
  return `${cpu.toFixed(1)} s, ${memory.toFixed(0)} MB`;
}
