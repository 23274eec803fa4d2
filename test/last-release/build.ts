// Builds an earlier commit, for the comparison with the last release and for the benchmarks.

import { execFileSync } from 'node:child_process';
import { existsSync, mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { resolve } from 'node:path';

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
