// The baseline: release 1.4.0 as a fixed reference, so that small losses cannot add up over releases.
// It does the same work as the current build at the same time, so a busy processor, cache or memory slows both down
// alike.

import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { text } from 'node:stream/consumers';
import type { BenchRow } from './budget.ts';
import { isSmall } from './size.ts';

const baselineCommit = 'd07a6720';

/** @param share the current build's cost, divided by that of the baseline */
export function besideBaseline(name: string, figure: string, share: number, atMost = 1.15): BenchRow {
  return { name, figure, ratio: `${share.toFixed(2)} times`, value: share, atMost };
}

/** Returns its folder. With `--small` that is the checkout, because a shallow clone lacks the commit. */
export const buildOfBaseline = (): string => (isSmall ? '.' : buildOfCommit(baselineCommit));

/**
 * Builds a commit once, with the packages of its own lock file, and returns its folder.
 * @param commit a hash, because the folder has its name
 */
export function buildOfCommit(commit: string): string {
  const folder = resolve('build/releases', commit);
  const stamp = `${folder}/dist/complete`;
  if (existsSync(stamp)) return folder;
  rmSync(folder, { recursive: true, force: true });
  mkdirSync(folder, { recursive: true });
  const input = execFileSync('git', ['archive', commit, '.', ':!test'], { maxBuffer: 2 ** 30 });
  execFileSync('tar', ['-x'], { cwd: folder, input });
  execFileSync('npm', ['ci', '--ignore-scripts', '--silent'], { cwd: folder });
  execFileSync('node_modules/.bin/vite', ['build', '--logLevel', 'error'], { cwd: folder });
  // A build that fails leaves a part of its output behind.
  writeFileSync(stamp, '');
  return folder;
}

/** In seconds. Bash measures it, because that includes the processes that npm starts. */
export async function cpuTime(cwd: string, words: readonly string[]): Promise<number> {
  const script = 'TIMEFORMAT="%U %S"; time "$@" >/dev/null';
  const env = { ...process.env, NODE_OPTIONS: '', LC_ALL: 'C' };
  const child = spawn('bash', ['-c', script, 'bash', ...words], { cwd, env });
  const [errors, [status]] = await Promise.all([text(child.stderr), once(child, 'close')]);
  // A search that finds a violation exits with 1.
  if (status > 1 || errors.includes('internal error'))
    throw new Error(`${words.join(' ')} exited with ${status} in ${cwd}: ${errors}`);
  const [user, system] = errors.trim().split(/\s/).slice(-2);
  return Number(user) + Number(system);
}
