// Workloads that are new processes of Node.js, as a user starts them.

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import process from 'node:process';
import { text } from 'node:stream/consumers';

export interface Command {
  /** The arguments of Node.js. It runs in the folder of a build. */
  readonly args: readonly string[];
  /** Default: 0. */
  readonly exitCode?: number;
}

export const swarmlab = (...args: readonly string[]): Command => ({ args: ['dist/cli.js', ...args] });

/** In the folder of a build, an import of `swarmlab` names that build. */
export const program = (source: string): Command => ({ args: ['--input-type=module', '-e', source] });

/** Writes an input of a command, and returns its path. */
export function written(name: string, content: string): string {
  const file = resolve('build/bench', name);
  mkdirSync(dirname(file), { recursive: true });
  writeFileSync(file, content);
  return file;
}

/** The user and system time of all threads and child processes, in seconds. Only a shell reports that of a child. */
export async function cpuTime(build: string, { args, exitCode = 0 }: Command): Promise<number> {
  const script = 'TIMEFORMAT="%U %S"; time "$@" >/dev/null';
  // With NODE_EXTRA_CA_CERTS, every process reads certificates, which can triple the time of bare Node.js.
  const env = { ...process.env, NODE_OPTIONS: '', NODE_EXTRA_CA_CERTS: undefined, LC_ALL: 'C' };
  const child = spawn('bash', ['-c', script, 'bash', process.execPath, ...args], { cwd: build, env });
  const [errors, [status]] = await Promise.all([text(child.stderr), once(child, 'close')]);
  if (status !== exitCode || errors.includes('internal error'))
    throw new Error(`node ${args.join(' ')} exited with ${status} in ${build}: ${errors}`);
  const [user, system] = errors.trim().split(/\s/).slice(-2);
  return Number(user) + Number(system);
}
