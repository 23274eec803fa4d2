// Start-up time: a large static import slows down every command.

import { existsSync, readFileSync } from 'node:fs';
import { posix } from 'node:path';
import { expect, test } from 'vitest';
import { staticImportsOf } from './source.ts';

/** The files and packages that the static imports of `path` load, itself included; types load nothing. */
function loadedBy(path: string, loaded = new Set<string>()): Set<string> {
  if (loaded.has(path)) return loaded;
  loaded.add(path);
  if (!existsSync(path) || !path.endsWith('.ts')) return loaded;
  for (const specifier of staticImportsOf(readFileSync(path, 'utf8'))) {
    loadedBy(specifier.startsWith('.') ? posix.join(posix.dirname(path), specifier) : specifier, loaded);
  }
  return loaded;
}

test('the command line is read without the lab', () => {
  const loaded = [...loadedBy('src/cli.ts')].filter((name) => !name.startsWith('node:'));
  expect(loaded.sort((a, b) => (a < b ? -1 : 1))).toEqual([
    'commander',
    'package.json',
    'src/base/exit-codes.ts',
    'src/base/release.ts',
    'src/cli.ts',
    'src/cli/flag-values.ts',
    'src/cli/options.ts',
    'src/cli/program-options.ts',
  ]);
});

test('property tests load no server until they have a client', () => {
  const loaded = [...loadedBy('src/testing.ts')];
  expect(loaded.filter((name) => /^(?:node:http$|src\/serve\/)/.test(name))).toEqual([]);
});

test('a scenario runs without bash, the server and the loader of TypeScript', () => {
  const loaded = [...loadedBy('src/cli/run.ts')];
  expect(loaded).toContain('src/sim/world.ts');
  expect(loaded.filter((name) => /^(?:just-bash|tsx|src\/(?:serve|shell|bash)\/)/.test(name))).toEqual([]);
});
