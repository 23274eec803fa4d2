// Fails a test file or program that ends with an unfinished test: a lab, served swarm or search that has not given its
// verdict yet. Only the error message is kept for that, and the unfinished test is not evaluated.

import { type EndCheck, type TestRunner, testRunner } from './test-runner.ts';

/**
 * The part of an `OwedVerdict` that the map below keeps. The map must not keep the object itself, because its captured
 * stack refers to the functions of its callers, and through their variables to whole labs.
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
   * @param text the message, which says what has no verdict, and how to fix that
   */
  constructor(entry: (...args: never[]) => unknown, text: string) {
    Error.captureStackTrace?.(this.#call, entry);
    this.#text = text;
    const status = this.#status;
    // A test that has failed or was skipped may have stopped before its last line.
    watchedRunner().onTestAbandoned(() => owed.delete(status));
  }

  /** Whether a test file has ended without this verdict, and has failed for that reason. */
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

/** Makes the end of the test file wait for a run, such as one that still runs when fast-check's time limit ends. */
export function allowToEnd(run: Promise<unknown>): void {
  briefRuns.add(run);
  void run.then(() => briefRuns.delete(run));
}
