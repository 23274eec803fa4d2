// Runs test files against edited sources, in one Vitest worker. Node.js loads the sources from a file of
// compiled modules, which is several times as fast as Vitest's module runner.

import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import { pathToFileURL } from 'node:url';
import { transformWithOxc } from 'vite';
import { BaseSequencer, createVitest, type TestModule, type TestSpecification } from 'vitest/node';
import { tierSettings } from '../support/tiers.ts';
import { heapFlags } from './cpu-limit.ts';
import type { Baseline } from './probes.ts';
import { type Files, makeBuildFolder, root, sources } from './sources.ts';

declare module 'vitest' {
  interface ProvidedContext {
    /** For `setup.ts`. All paths are absolute. */
    mutantRun: { cpuLimits: Record<string, number>; edited: string[]; log: string };
  }
}

/** The first failure of a test run. */
export interface Finding {
  /** The test file, relative to the project root. */
  readonly file: string;
  /** The name of the test, or what happened outside of any test. */
  readonly test: string;
  /** The error's name and message. */
  readonly error: string;
  readonly message: string;
}

export interface TestRun {
  readonly finding: Finding | undefined;
  /** The test files that have passed. */
  readonly passed: ReadonlyMap<string, Baseline>;
}

/** Wall-clock milliseconds. Only a test that waits for something that never happens reaches it. */
const testTimeout = 600_000;

let compiledSources: Promise<Record<string, string>> | undefined;

/**
 * Runs test files in order until a test fails.
 * @param cpuLimits the test files, each with the seconds of CPU time after which it counts as hung
 * @param edited replacements for source files
 */
export async function runTests(cpuLimits: ReadonlyMap<string, number>, edited: Files): Promise<TestRun> {
  compiledSources ??= compile(sources);
  const compiled = { ...(await compiledSources), ...(await compile(edited)) };
  const folder = makeBuildFolder();
  const [modules, log] = [join(folder, 'modules.json'), join(folder, 'log.jsonl')];
  writeFileSync(modules, JSON.stringify(compiled));
  writeFileSync(log, '');
  const files = [...cpuLimits.keys()];
  const vitest = await createVitest('test', {
    root,
    config: false,
    alias: {
      'swarmlab/server': join(root, 'src/server.ts'),
      'swarmlab/testing': join(root, 'src/testing.ts'),
      swarmlab: join(root, 'src/index.ts'),
    },
    server: { deps: { external: [new RegExp(`^${join(root, 'src/').replace(/\W/g, '\\$&')}`)] } },
    execArgv: [`--import=${new URL('load-sources.js', import.meta.url)}`, ...heapFlags],
    env: { MUTANT_SOURCES: modules },
    setupFiles: ['test/support/setup.ts', 'test/mutants/setup.ts'],
    provide: {
      mutantRun: {
        cpuLimits: Object.fromEntries([...cpuLimits].map(([file, limit]) => [join(root, file), limit])),
        edited: [...edited.keys()].map((file) => join(root, file)),
        log,
      },
    },
    // Without the filter of a tier, because any test may catch a mutant.
    tags: tierSettings.tags,
    sequence: { sequencer: GivenOrder },
    testTimeout,
    hookTimeout: testTimeout,
    watch: false,
    cache: false,
    isolate: false,
    maxWorkers: 1,
    // Results are read from the run, so no reporter is needed.
    reporters: [{}],
    bail: 1,
  });
  try {
    const project = vitest.getRootProject();
    const { testModules, unhandledErrors } = await vitest.runTestSpecifications(
      files.map((file) => project.createSpecification(join(root, file))),
    );
    const ended = readLog(log);
    const passed = new Map(
      [...ended].filter(([file]) => testModules.some((each) => fileOf(each) === file && each.ok())),
    );
    const [finding] = testModules.flatMap(findingsOf);
    const unfinished = files.find((file) => !passed.has(file));
    if (finding !== undefined || unfinished === undefined) return { finding, passed };
    const message = unhandledErrors.map((error) => JSON.stringify(error, ['message'])).join();
    return {
      finding: { file: unfinished, test: 'the process crashes or hangs', error: 'Error', message },
      passed,
    };
  } finally {
    await vitest.close();
    rmSync(folder, { recursive: true });
  }
}

class GivenOrder extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    return files;
  }
}

/** @returns JavaScript by file URL */
async function compile(files: Files): Promise<Record<string, string>> {
  const compiled: Record<string, string> = {};
  for (const [file, source] of files) {
    const path = join(root, file);
    compiled[pathToFileURL(path).href] = (await transformWithOxc(source, path, { sourcemap: false })).code;
  }
  return compiled;
}

function readLog(log: string): ReadonlyMap<string, Baseline> {
  const lines = readFileSync(log, 'utf8').split('\n').slice(0, -1);
  const entries = lines.map((line): [string, Baseline] => JSON.parse(line));
  return new Map(entries.map(([path, baseline]) => [relative(root, path), baseline]));
}

function fileOf({ moduleId }: TestModule): string {
  return relative(root, moduleId);
}

function findingsOf(module: TestModule): Finding[] {
  const failures = [
    ...[module, ...module.children.allSuites()].map(
      (suite) => ['outside of any test', suite.errors()] as const,
    ),
    ...[...module.children.allTests('failed')].map(
      (test) => [test.fullName, test.result().errors ?? []] as const,
    ),
  ];
  return failures.flatMap(([test, errors]) =>
    errors.map(({ name = 'Error', message }) => ({ file: fileOf(module), test, error: name, message })),
  );
}
