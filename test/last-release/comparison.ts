// What the parts of the comparison share: the two builds, the result of a part, and running Node.js.

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';

/** The folders of two builds. Each has `dist`. */
export interface Builds {
  readonly old: string;
  readonly next: string;
}

export interface Difference {
  readonly text: string;
  /** A known difference may be recognized by this too. */
  readonly input?: string;
}

export interface Comparison {
  /** Says how much was compared. */
  readonly summary: readonly string[];
  readonly differences: readonly Difference[];
}

export interface Ending {
  readonly code: number;
  readonly out: string;
  readonly err: string;
}

/** Ends a process that hangs. In milliseconds. */
export const timeout = 20 * 60_000;

/** @throws Error if a signal ends the process */
export async function node(cwd: string, args: readonly string[], input = ''): Promise<Ending> {
  const child = spawn(process.execPath, args, {
    cwd,
    env: { ...process.env, NODE_OPTIONS: '', LC_ALL: 'C', TMPDIR: cwd, XDG_STATE_HOME: cwd },
    timeout,
    killSignal: 'SIGKILL',
  });
  child.stdin.end(input);
  const [[code, signal], out, err] = await Promise.all([
    once(child, 'close'),
    text(child.stdout),
    text(child.stderr),
  ]);
  if (signal !== null) throw new Error(`${signal} ended ${args.join(' ')} in ${cwd}: ${err}`);
  return { code, out, err };
}

export function swarmlab(build: string, cwd: string, args: readonly string[], input = ''): Promise<Ending> {
  return node(cwd, [join(build, 'dist/cli.js'), ...args], input);
}

/** Creates the folder if it does not exist. */
export function writeFiles(folder: string, files: Readonly<Record<string, string>>): void {
  mkdirSync(folder, { recursive: true });
  for (const [name, content] of Object.entries(files)) writeFileSync(join(folder, name), content);
}
