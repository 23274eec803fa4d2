// What each command loads. A large static import slows it down, and code that it cannot load it cannot run.

import { existsSync, readFileSync } from 'node:fs';
import { posix } from 'node:path';
import { expect, test } from 'vitest';
import { importsOf, readSources, staticImportsOf } from './source.ts';

/** The files and packages that the static imports of `path` load, itself included; types load nothing. */
function loadedBy(path: string, specifiersOf = staticImportsOf, loaded = new Set<string>()): Set<string> {
  if (loaded.has(path)) return loaded;
  loaded.add(path);
  if (!existsSync(path) || !/\.tsx?$/.test(path)) return loaded;
  for (const specifier of specifiersOf(readFileSync(path, 'utf8'))) {
    loadedBy(
      specifier.startsWith('.') ? posix.join(posix.dirname(path), specifier) : specifier,
      specifiersOf,
      loaded,
    );
  }
  return loaded;
}

test('the command line is read without the lab', () => {
  const loaded = [...loadedBy('src/cli.ts')];
  expect(loaded).toContain('src/apps/cli/program.ts');
  expect(loaded.filter((name) => /^src\/(?:lab\/(?!base\/)|simulation\/(?!model\/))/.test(name))).toEqual([]);
});

test('property tests load no server until they have a client', () => {
  const loaded = [...loadedBy('src/testing.ts')];
  expect(loaded.filter((name) => /^(?:node:http$|src\/apps\/serve\/)/.test(name))).toEqual([]);
});

test('a scenario runs without bash, the server, child processes and the loader of TypeScript', () => {
  const loaded = [...loadedBy('src/apps/cli/run/run.ts')];
  expect(loaded).toContain('src/simulation/sim/world.ts');
  expect(
    loaded.filter((name) =>
      /^(?:tsx|node:child_process|src\/(?:apps\/serve|lab\/shell|lab\/bash)\/)/.test(name),
    ),
  ).toEqual([]);
});

test("a queue, the server and the page cannot load the code that starts a user's program", () => {
  const all = (text: string): string[] => importsOf(text).map(({ specifier }) => specifier);
  const starter = 'src/apps/client/host-process.ts';
  expect(loadedBy('src/apps/cli/campaign/program-campaign.ts', all)).toContain(starter);
  const loaded = new Set<string>();
  const entries = ['src/server.ts', 'src/apps/cli/serve.ts', 'src/apps/cli/play.ts'];
  for (const path of [
    ...entries,
    ...['src/tools/jobs', 'src/apps/web'].flatMap(readSources).map((each) => each.path),
  ])
    loadedBy(path, all, loaded);
  expect(entries.filter((path) => !existsSync(path))).toEqual([]);
  expect(loaded).not.toContain(starter);
});

test('the main entry loads no module of Node.js, no bash and no fast-check', () => {
  const loaded = [...loadedBy('src/index.ts')];
  expect(loaded.filter((name) => /^(?:node:|fast-check|src\/lab\/(?:shell|bash)\/)/.test(name))).toEqual([]);
});
