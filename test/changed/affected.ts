// Finds the test files that a change can affect. Vitest's `--changed` follows only imports, and so would miss the
// tests that run a build, or read lessons, recordings and pages of the manual.

import { posix } from 'node:path';
import { staticImportsOf } from '../architecture/source.ts';
import { builds } from '../support/builds.ts';

export interface Checkout {
  /** All files, from the root and with forward slashes. */
  readonly files: readonly string[];
  read(file: string): string;
}

export interface Selection {
  readonly tests: readonly string[];
  /** The changed files that no test is known to use. */
  readonly unused: readonly string[];
}

/** Every test depends on these, and on what they import. */
const settings = [
  'package.json',
  'package-lock.json',
  'tsconfig.json',
  'vitest.config.ts',
  'test/support/global-setup.ts',
  'test/support/setup.ts',
  'test/support/strip-types.js',
  'test/support/node-flags.ts',
  'test/support/busy-cores.js',
  'test/support/compiler-flags.js',
];

const isTest = (file: string): boolean => /^test\/.*\.test\.ts$/.test(file);
const isModule = (file: string): boolean => /\.(?:[cm]?[jt]s|tsx|css|html)$/.test(file);

/** A string literal, up to its end or to the variable part of a template or a pattern. */
const literal = /['"`]([\w./-]+)(?=(['"`?]|\$\{|\*))/g;
/** A word such as `test` is taken for a folder only among the arguments of these functions. */
const pathCall = /\b(?:read\w*|filesIn|join|resolve|URL)\([^()]*$/;

function pathsIn(text: string): string[] {
  const code = text.replace(/^(?:import|export) type [^;]*;/gm, '');
  return [...code.matchAll(literal)].flatMap(({ 1: start = '', 2: end, index }) => {
    const path = end === '*' || end === '${' ? start.slice(0, start.lastIndexOf('/') + 1) : start;
    const isPath = /[./]/.test(path) || pathCall.test(code.slice(Math.max(0, index - 80), index));
    return isPath && /\w/.test(path) ? [path] : [];
  });
}

/** The paths of files and folders that a module may import, run or read. Most do not exist. */
function namedBy(file: string, text: string): string[] {
  const literals = pathsIn(text);
  const beside = (path: string) => posix.join(posix.dirname(file), path);
  const paths = file.startsWith('src/')
    ? literals.filter((path) => path.startsWith('.')).map(beside)
    : literals.flatMap((path) => [beside(path), path.replace(/^swarmlab\/(server|testing)$/, 'src/$1.ts')]);
  const configs = builds.filter(({ neededBy }) => text.includes(neededBy)).map(({ config }) => config);
  // A README below the root lists the pages of its folder, and its reader may follow that list.
  return [...paths, ...configs].map((path) => path.replace(/\/(?:README\.md)?$/, ''));
}

/** A file's path, and those of the folders that hold it. */
function placesOf(file: string): string[] {
  return file.split('/').map((_, i, names) => names.slice(0, i + 1).join('/'));
}

function setupFiles({ files, read }: Checkout): Set<string> {
  const setup = new Set(settings);
  // The loop also visits what it adds.
  for (const file of setup) {
    if (!isModule(file) || !files.includes(file)) continue;
    for (const specifier of staticImportsOf(read(file)))
      if (specifier.startsWith('.')) setup.add(posix.join(posix.dirname(file), specifier));
  }
  return setup;
}

export function affectedTests(changed: readonly string[], { files, read }: Checkout): Selection {
  const setup = setupFiles({ files, read });
  const users = new Map<string, Set<string>>();
  // The setup names folders such as `src` only to tell their files from others, and uses none of those files.
  for (const file of files.filter((each) => isModule(each) && !setup.has(each))) {
    for (const path of namedBy(file, read(file))) users.set(path, (users.get(path) ?? new Set()).add(file));
  }
  const allTests = files.filter(isTest);
  const testsOf = (file: string): string[] => {
    if (setup.has(file)) return allTests;
    const reached = new Set([file]);
    // The loop also visits what it adds.
    for (const each of reached) {
      // What reads all of `test` reads only text, so just the changed file itself matters to it.
      const places = placesOf(each).filter((place) => each === file || (place !== 'test' && !isTest(each)));
      for (const place of places) for (const user of users.get(place) ?? []) reached.add(user);
    }
    return allTests.filter((each) => reached.has(each));
  };
  const found = new Map(changed.map((file) => [file, testsOf(file)]));
  const tests = new Set([...found.values()].flat());
  return {
    tests: allTests.filter((file) => tests.has(file)),
    unused: changed.filter((file) => found.get(file)?.length === 0),
  };
}
