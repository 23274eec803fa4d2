// Fails a test file of Vitest, Jest or `node:test` when it ends. Their hooks need an import, or must be added before
// the tests start. So this file finds the runner through its global state, and does nothing if it finds none.

import { atProgramEnd } from './program-end.ts';

type TestListener = (hasPassed: boolean) => void;

interface TestRunner {
  /** Identifies the running file. */
  readonly file: unknown;
  /** The file fails if the listener throws. */
  readonly atFileEnd: (listener: () => void) => void;
  readonly atTestEnd: (listener: TestListener) => void;
}

/** For each lab or search, a function that returns why the file must fail. */
const checks = new Map<symbol, () => string | undefined>();
const maxProblems = 10;
let watchedFile: unknown;

/** Replaces the earlier check of this key. Returns false if there is no test runner. */
export function checkAtFileEnd(key: symbol, check: () => string | undefined): boolean {
  const runner = testRunner();
  if (runner === undefined) return false;
  if (runner.file !== watchedFile) {
    watchedFile = runner.file;
    checks.clear();
    runner.atFileEnd(runChecks);
  }
  checks.set(key, check);
  return true;
}

export function withdrawCheck(key: symbol): void {
  checks.delete(key);
}

/** Among concurrent tests, the listener may be called at the end of another test. Outside a test, it may not be called. */
export function atTestEnd(listener: TestListener): void {
  testRunner()?.atTestEnd(listener);
}

function runChecks(): void {
  const problems = [...checks.values()].flatMap((check) => check() ?? []);
  checks.clear();
  if (problems.length > 0) throw new Error(problems.slice(0, maxProblems).join('\n'));
}

function testRunner(): TestRunner | undefined {
  return vitest() ?? jest() ?? nodeTest();
}

interface VitestTask {
  readonly file: { readonly filepath: string };
  readonly result?: { readonly state: string };
  readonly context?: { onTestFinished(listener: () => void, timeout: number): void };
}

interface VitestWorker {
  readonly current?: VitestTask;
  readonly config: { readonly sequence: { readonly hooks: string } };
}

type HooksOf = (file: VitestTask['file']) => { readonly afterAll: (() => void)[] } | undefined;

interface VitestExports {
  readonly TestRunner?: { readonly getSuiteHooks: HooksOf };
  readonly beforeAll: (listener: () => void) => void;
}

/** Before version 4.1, Vitest exports this function from another entry point. */
const oldHooksOf: HooksOf = (file) => {
  try {
    return process
      .getBuiltinModule('node:module')
      .createRequire(file.filepath)('vitest/suite')
      .getHooks(file);
  } catch {
    return undefined;
  }
};

function vitest(): TestRunner | undefined {
  const worker: VitestWorker | undefined = Reflect.get(globalThis, '__vitest_worker__');
  const api: VitestExports | undefined = Reflect.get(globalThis, '__vitest_index__');
  const task = worker?.current;
  if (task === undefined || api === undefined) return undefined;
  const hooksOf = api.TestRunner?.getSuiteHooks ?? oldHooksOf;
  const atFileEnd: TestRunner['atFileEnd'] = (listener) => {
    const hooks = hooksOf(task.file)?.afterAll;
    // A file has no hooks while its tests are collected.
    if (hooks === undefined) api.beforeAll(() => atFileEnd(listener));
    // The user's hooks may finish a lab, so this one must be the last. By default, they run in reverse order.
    else if (worker?.config.sequence.hooks === 'stack') hooks.unshift(listener);
    else hooks.push(() => void hooks.push(listener));
  };
  return {
    file: task.file,
    atFileEnd,
    atTestEnd: (listener) => {
      try {
        task.context?.onTestFinished(() => listener(task.result?.state === 'pass'), /* no timeout */ 0);
      } catch {
        // Vitest refuses the hook while it runs those of `onTestFinished`.
      }
    },
  };
}

/** As `handleTestEvent` of a Jest environment. */
type JestHandler = (
  event: { readonly name: string; readonly test?: { readonly errors: unknown[]; readonly failing: boolean } },
  state: { readonly unhandledErrors: unknown[] },
) => void;

const jestListeners: TestListener[] = [];

function jest(): TestRunner | undefined {
  const handlers: JestHandler[] | undefined = Reflect.get(globalThis, Symbol.for('EVENT_HANDLERS'));
  if (handlers === undefined) return undefined;
  return {
    file: handlers,
    atFileEnd: (listener) =>
      handlers.push(({ name, test }, { unhandledErrors }) => {
        if (name === 'test_done')
          for (const each of jestListeners.splice(0)) each(test?.errors.length === 0 && !test.failing);
        try {
          if (name === 'run_finish') listener();
        } catch (error) {
          unhandledErrors.push(error);
        }
      }),
    atTestEnd: (listener) => jestListeners.push(listener),
  };
}

function nodeTest(): TestRunner | undefined {
  // Not NODE_TEST_CONTEXT, because a program that a test starts inherits that variable.
  const loaded: readonly string[] | undefined = Reflect.get(globalThis.process ?? {}, 'moduleLoadList');
  if (!loaded?.includes('NativeModule internal/test_runner/harness')) return undefined;
  return {
    // Each file has its own process.
    file: process,
    atFileEnd: atProgramEnd,
    atTestEnd: (listener) =>
      process.getBuiltinModule('node:test').after((test) => listener(Reflect.get(test, 'passed') !== false)),
  };
}
