// The only file that reads the private state of Vitest, Jest and `node:test`. Their public hooks need an import, or
// must be added before the tests start.

import { printError } from './output.ts';

/** Tells why a test file or program must fail at its end. */
export interface EndCheck {
  /** Runs that the check waits for in a test runner. A plain process waits for them anyway before it exits. */
  readonly briefRuns: Iterable<Promise<unknown>>;
  readonly problem: () => string | undefined;
}

export interface TestRunner {
  /** Identifies the running test file or program. */
  readonly file: unknown;
  /** The check comes after the user's teardown. Call this once for each file. */
  readonly checkAtEnd: (check: EndCheck) => void;
  /** Calls the listener if the running test fails or is skipped. It does nothing if that test is not known. */
  readonly onTestAbandoned: (listener: () => void) => void;
}

export function testRunner(): TestRunner {
  return vitest() ?? jest() ?? program;
}

interface VitestTask {
  readonly file: { readonly filepath: string };
  readonly suite?: VitestTask;
  readonly concurrent?: boolean;
  readonly timeout?: number;
  readonly context?: { onTestFinished(listener: () => void, timeout: number): void };
  readonly result?: {
    state: string;
    errors?: readonly Pick<Error, 'name' | 'message'>[];
    readonly startTime?: number;
    readonly retryCount?: number;
    readonly repeatCount?: number;
  };
}

interface VitestRunnerClass {
  readonly prototype: { onAfterRunSuite: (suite: VitestTask) => Promise<void> };
}

function vitestTask(): VitestTask | undefined {
  return Reflect.get(globalThis, '__vitest_worker__')?.current;
}

/** Among concurrent tests, the current task may be another test. */
function isAlone(task: VitestTask | undefined): boolean {
  return task === undefined || (task.concurrent !== true && isAlone(task.suite));
}

/** The timeout of the running test, and its start since the epoch, in milliseconds. Undefined if they are unknown. */
export function vitestTimeout(): { readonly timeout: number; readonly startTime: number } | undefined {
  const task = vitestTask();
  const { startTime, retryCount, repeatCount } = task?.result ?? {};
  // A test that is run again keeps its first start time.
  if (!task?.timeout || startTime === undefined || retryCount || repeatCount) return undefined;
  return task.timeout > 0 && isAlone(task) ? { timeout: task.timeout, startTime } : undefined;
}

function vitest(): TestRunner | undefined {
  const task = vitestTask();
  if (task === undefined) return undefined;
  const { file } = task;
  return {
    file,
    // Not an `afterAll` hook, because the teardown of fixtures comes after those.
    checkAtEnd: (check) => {
      // Before version 4.1, Vitest exports the class from another entry point.
      const { prototype }: VitestRunnerClass =
        Reflect.get(globalThis, '__vitest_index__').TestRunner ??
        process.getBuiltinModule('node:module').createRequire(file.filepath)('vitest/runners')
          .VitestTestRunner;
      const original = prototype.onAfterRunSuite;
      prototype.onAfterRunSuite = async function (suite) {
        if (Object.is(suite, suite.file)) {
          prototype.onAfterRunSuite = original;
          await Promise.all(check.briefRuns);
          const message = check.problem();
          if (message !== undefined && suite.result !== undefined) {
            suite.result.state = 'fail';
            suite.result.errors = [...(suite.result.errors ?? []), { name: 'Error', message }];
          }
        }
        return original.call(this, suite);
      };
    },
    onTestAbandoned: (listener) => {
      try {
        if (isAlone(task))
          task.context?.onTestFinished(() => void (task.result?.state === 'pass' || listener()), 0);
      } catch {
        // Vitest refuses the hook while it runs those of `onTestFinished`.
      }
    },
  };
}

interface JestTest {
  readonly errors: readonly unknown[];
  readonly failing: boolean;
  readonly concurrent: boolean;
}

interface JestState {
  readonly currentlyRunningTest: JestTest | null;
  readonly unhandledErrors: unknown[];
}

/** As `handleTestEvent` of a Jest environment. */
type JestHandler = (event: { readonly name: string; readonly test?: JestTest }) => void | Promise<void>;

const jestListeners: (() => void)[] = [];

function jest(): TestRunner | undefined {
  const handlers: JestHandler[] | undefined = Reflect.get(globalThis, Symbol.for('EVENT_HANDLERS'));
  const key =
    handlers &&
    Object.getOwnPropertySymbols(globalThis).find((each) => each.description === 'JEST_STATE_SYMBOL');
  if (handlers === undefined || key === undefined) return undefined;
  const state: JestState = Reflect.get(globalThis, key);
  const afterRun = async (check: EndCheck): Promise<void> => {
    await Promise.all(check.briefRuns);
    const problem = check.problem();
    if (problem !== undefined) state.unhandledErrors.push(new Error(problem));
  };
  return {
    file: handlers,
    checkAtEnd: (check) =>
      handlers.push(({ name, test }) => {
        if (name === 'test_done')
          for (const listener of jestListeners.splice(0))
            if (test?.errors.length || test?.failing) listener();
        return name === 'run_finish' ? afterRun(check) : undefined;
      }),
    onTestAbandoned: (listener) => {
      if (state.currentlyRunningTest?.concurrent === false) jestListeners.push(listener);
    },
  };
}

/** A plain program, or a file of `node:test`, which has its own process. A browser has no end to check. */
const program: TestRunner = {
  file: 'program',
  checkAtEnd: (check) => {
    const atExit = (): void => {
      const problem = process.exitCode ? undefined : check.problem();
      if (problem === undefined) return;
      printError(problem);
      process.exitCode = 1;
    };
    // The second listener makes the check the last one, because others may tear down or set the exit code.
    globalThis.process
      ?.on?.('exit', atExit)
      .once('beforeExit', () => process.off('exit', atExit).on('exit', atExit));
  },
  onTestAbandoned: (listener) => {
    // `after` would start the runner in a program that has only imported it.
    const loaded: readonly string[] | undefined = Reflect.get(globalThis.process ?? {}, 'moduleLoadList');
    if (
      loaded?.includes('NativeModule internal/test_runner/harness') &&
      process.listeners('beforeExit').some(({ name }) => name === 'exitHandler')
    )
      process.getBuiltinModule('node:test').after((test) => void (Reflect.get(test, 'error') && listener()));
  },
};
