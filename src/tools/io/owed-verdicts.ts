// The one rule for unfinished tests: a lab, served swarm or search that still owes its verdict when the test file or
// program ends fails it. Only the message is kept, and nothing is judged.

import { type EndCheck, type TestRunner, testRunner } from './test-runner.ts';

/**
 * What outlives an `OwedVerdict`. That object must not be kept, because its captured stack refers to the functions of
 * its callers, and through their variables to whole labs.
 */
interface Status {
  isOverdue: boolean;
}

const owed = new Map<Status, string>();
const briefRuns = new Set<Promise<unknown>>();
let watchedFile: unknown;
const maxProblems = 10;

const endCheck: EndCheck = {
  briefRuns,
  problem: () => {
    for (const status of owed.keys()) status.isOverdue = true;
    return [...new Set(owed.values())].slice(0, maxProblems).join('\n') || undefined;
  },
};

function watchedRunner(): TestRunner {
  const runner = testRunner();
  if (runner.file !== watchedFile) {
    watchedFile = runner.file;
    owed.clear();
    runner.checkAtEnd(endCheck);
  }
  return runner;
}

export class OwedVerdict {
  readonly #call: { stack?: string } = {};
  readonly #text: string;
  readonly #status: Status = { isOverdue: false };

  /**
   * @param entry the function that the user has called. The message names the place of that call
   * @param text what has no verdict, and the remedy
   */
  constructor(entry: (...args: never[]) => unknown, text: string) {
    Error.captureStackTrace?.(this.#call, entry);
    this.#text = text;
    const status = this.#status;
    // A test that has failed or was skipped may have stopped before its last line.
    watchedRunner().onTestAbandoned(() => owed.delete(status));
  }

  /** A test file has ended without this verdict, and has failed for that reason. */
  get isOverdue(): boolean {
    return this.#status.isOverdue;
  }

  set(isOwed: boolean): void {
    if (!isOwed) owed.delete(this.#status);
    else if (!owed.has(this.#status)) {
      watchedRunner();
      const place = /^\s+at (?:.*? \()?(.*?)\)?$/m.exec(this.#call.stack ?? '')?.[1] ?? 'swarmlab';
      owed.set(this.#status, `${place}: ${this.#text}`);
    }
  }
}

/** Lets the end of the test file wait for a single run. A time limit of fast-check leaves its last run behind. */
export function allowToEnd(run: Promise<unknown>): void {
  briefRuns.add(run);
  void run.then(() => briefRuns.delete(run));
}
