// A test whose program or platform is missing is skipped, and says so. CI on Linux may skip nothing.

import { spawnSync } from 'node:child_process';
import { mkdtempSync, realpathSync, rmSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import process from 'node:process';
import { TestRunner } from 'vitest';

/**
 * Returns `found`, and prints a notice if it is false.
 * @throws Error if the program is missing on Linux and the variable `CI` is set
 */
export function isInstalled(program: string, found: boolean): boolean {
  if (found) return true;
  if (process.env.CI !== undefined && process.platform === 'linux')
    throw new Error(`CI may not skip tests: install ${program}`);
  process.stderr.write(`SKIPPED: the tests that need ${program}\n`);
  return false;
}

const isPosix = process.platform !== 'win32';

const versionOf = (program: string): string =>
  spawnSync(program, ['--version'], { encoding: 'utf8' }).stdout ?? '';

/** Windows allows them only to administrators, and in developer mode. */
function canLink(): boolean {
  const folder = mkdtempSync(join(tmpdir(), 'swarmlab-link-'));
  try {
    symlinkSync(folder, join(folder, 'link'));
    return realpathSync(join(folder, 'link')) === realpathSync(folder);
  } catch {
    return false;
  } finally {
    rmSync(folder, { recursive: true });
  }
}

const features = {
  posix: ['a POSIX system (shells, signals, process groups, user IDs, file modes)', () => isPosix],
  linux: ['Linux', () => process.platform === 'linux'],
  // macOS has bash 3.2 and the BSD tools. On Windows, `bash` is WSL or Git Bash, which have other paths.
  gnu: [
    'bash 4 or later and the GNU tools',
    () =>
      isPosix &&
      Number(/version (\d+)/.exec(versionOf('bash'))?.[1]) >= 4 &&
      ['sed', 'sort'].every((tool) => versionOf(tool).includes('GNU')),
  ],
  script: ['`script` of util-linux', () => versionOf('script').includes('util-linux')],
  symlinks: ['symbolic links', canLink],
} as const satisfies Record<string, readonly [name: string, isThere: () => boolean]>;

export type Feature = keyof typeof features;

const known = new Map<Feature, boolean>();

/** For `skipIf`, and for code outside a test. */
export function has(feature: Feature): boolean {
  const [name, isThere] = features[feature];
  const found = known.get(feature) ?? isInstalled(name, isThere());
  known.set(feature, found);
  return found;
}

/** Skips the running test unless the system has the feature. A helper that calls it covers all its callers. */
export function needs(feature: Feature): void {
  if (has(feature)) return;
  const test = TestRunner.getCurrentTest();
  if (test === undefined) throw new Error(`this needs ${features[feature][0]}`);
  test.context.skip(`needs ${features[feature][0]}`);
}
