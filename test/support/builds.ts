// The builds that tests run: the commands, the playground, and the page with scenes. Each is made again only
// when a file that could be among its inputs has changed.

import { execFileSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import process from 'node:process';
import { fileURLToPath } from 'node:url';

export interface Build {
  /** The configuration file of Vite. Paths are relative to the root. */
  readonly config: string;
  readonly folder: string;
  /** A test needs the build if it, or a module that it imports from `test/`, contains this text. */
  readonly neededBy: string;
  /** The entries of the root that the build does not read. */
  readonly unread: readonly string[];
}

export const root = fileURLToPath(new URL('../..', import.meta.url));

/** The scripts in `.ci/` have just built `dist`, and test it as it is. */
const packageFolder = process.env.TEST_DIST === undefined ? 'build' : 'dist';

const notSources = ['.git', 'node_modules', 'build', 'dist', 'coverage', 'site'];

export const library: Build = {
  config: 'vite.config.ts',
  // Directly below the root, because the command finds the tour relative to itself.
  folder: packageFolder,
  neededBy: "/built.ts'",
  unread: [...notSources, 'test'],
};

const playground: Build = {
  config: 'vite.web.config.ts',
  folder: `${packageFolder}/web`,
  neededBy: "'vite.web.config.ts'",
  unread: [...notSources, 'test'],
};

const scenes: Build = {
  config: 'test/apps/web/page/vite.config.ts',
  folder: 'build/scenes',
  neededBy: "'test/apps/web/page/vite.config.ts'",
  unread: notSources,
};

export const builds = [library, playground, scenes];

function filesIn(path: string, leftOut: readonly string[] = []): string[] {
  if (!statSync(path).isDirectory()) return [path];
  return readdirSync(path)
    .filter((name) => !leftOut.includes(name))
    .sort()
    .flatMap((name) => filesIn(join(path, name)));
}

function inputHash({ unread }: Build, checkout: string): string {
  const hash = createHash('sha256');
  const installed = join(checkout, 'node_modules/.package-lock.json');
  for (const file of [...filesIn(checkout, unread), installed].filter(existsSync)) {
    const content = readFileSync(file);
    hash.update(`${file}\0${content.length}\0`).update(content);
  }
  return hash.digest('hex');
}

function runVite({ config, folder }: Build): void {
  const vite = join(root, 'node_modules/vite/bin/vite.js');
  const options = ['--config', config, '--outDir', join(root, folder), '--logLevel', 'error'];
  execFileSync(process.execPath, [vite, 'build', ...options, `--emptyOutDir=${folder !== library.folder}`], {
    cwd: root,
    // Vitest sets NODE_ENV to `test`, which would select the development builds of libraries.
    env: { ...process.env, NODE_ENV: 'production' },
    stdio: 'inherit',
  });
}

/** Makes the build, unless its folder has the result of the same inputs. */
export function update(build: Build, checkout = root, make = runVite): void {
  if (build.folder.startsWith('dist')) return;
  const folder = join(checkout, build.folder);
  const stamp = join(folder, 'inputs.sha256');
  const inputs = inputHash(build, checkout);
  if (existsSync(stamp) && readFileSync(stamp, 'utf8') === inputs) return;
  mkdirSync(folder, { recursive: true });
  // The other subfolders of `build` hold other builds.
  for (const entry of readdirSync(folder, { withFileTypes: true })) {
    if (entry.isFile() || entry.name === 'chunks') rmSync(join(folder, entry.name), { recursive: true });
  }
  make(build);
  // If a file has changed meanwhile, the build may contain either version.
  if (inputHash(build, checkout) === inputs) writeFileSync(stamp, inputs);
}
