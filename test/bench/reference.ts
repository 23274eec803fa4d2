// The build of an earlier release that benchmarks are compared with.

import { spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';

export const referenceCommit = '7aa0c83';
/** Names the folder of a built checkout of that commit. */
const variable = 'SWARMLAB_REFERENCE';
const cache = resolve('build', `reference-${referenceCommit}`);

/** The `dist/cli.js` of the reference, which is built on first use, or an error that says why there is none. */
export function referenceCli(): string | Error {
  const given = process.env[variable] || undefined;
  const cli = join(given ?? cache, 'dist', 'cli.js');
  if (given === undefined) return build() ?? cli;
  return existsSync(cli) ? cli : new Error(`${variable} is set, but ${cli} does not exist: build it there`);
}

/** Builds with the packages of this checkout, which Node.js finds in a parent folder. */
function build(): Error | undefined {
  const done = join(cache, 'built');
  if (existsSync(done)) return undefined;
  rmSync(cache, { recursive: true, force: true });
  mkdirSync(cache, { recursive: true });
  const archive = join(cache, 'source.tar');
  if (spawnSync('git', ['archive', '--output', archive, referenceCommit]).status !== 0) {
    return new Error(
      `commit ${referenceCommit} is not in this checkout: fetch the full history, or set ${variable} to the folder of a build of it`,
    );
  }
  const steps = [
    ['tar', ['-xf', archive]],
    [process.execPath, [resolve('node_modules/vite/bin/vite.js'), 'build']],
  ] as const;
  for (const [program, args] of steps) {
    const { status, stderr, error } = spawnSync(program, args, { cwd: cache, encoding: 'utf8' });
    if (status !== 0) return new Error(`cannot build ${referenceCommit}: ${error?.message ?? stderr}`);
  }
  writeFileSync(done, '');
  return undefined;
}
