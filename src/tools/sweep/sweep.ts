// A sweep is a series of runs with one overall verdict. This file hands out the runs that a strategy names,
// and collects their outcomes in order from the processes that execute them.

import type { RunOutcome } from './outcome.ts';

/** Says which runs to make, and makes one. It decides no verdict. */
export interface Strategy<O extends RunOutcome> {
  /**
   * The names of the runs, which are asked for one by one.
   * @param outcomes the outcomes so far, in a list that grows. They may make later runs unnecessary
   */
  runs(outcomes: readonly O[]): Iterable<string>;
  /** Further lists of runs. Each is asked for once all runs before it have their outcomes. */
  readonly laterRuns?: readonly ((outcomes: readonly O[]) => Iterable<string>)[];
  run(name: string): Promise<O>;
}

export class Sweep<O extends RunOutcome> {
  /** In the order in which the runs were handed out, however many processes make them. */
  readonly outcomes: O[] = [];
  /** Called with each outcome, in that order. */
  onOutcome: (outcome: O) => void = () => {};
  readonly strategy: Strategy<O>;
  /** The runs that have been handed out and not passed on, each with its outcome once that is known. */
  readonly #open = new Map<string, O | undefined>();
  readonly #reruns: Promise<void>[] = [];
  /** The lists of runs that have not been handed out to their end. */
  readonly #phases: ((outcomes: readonly O[]) => Iterable<string>)[];
  #hasLostRuns = false;

  constructor(strategy: Strategy<O>) {
    this.strategy = strategy;
    this.#phases = [strategy.runs.bind(strategy), ...(strategy.laterRuns ?? [])];
  }

  /** Whether every run of the strategy has an outcome. */
  get isFinished(): boolean {
    return this.#phases.length === 0 && this.#open.size === 0 && !this.#hasLostRuns;
  }

  /** Whether `handOut` has more runs. Ask after `end`. */
  get hasMore(): boolean {
    return this.#phases.length > 0 && !this.#hasLostRuns;
  }

  /** Hands out the next list of runs that is not empty. Later lists wait for the outcomes of this one. */
  *handOut(): Generator<string> {
    for (let isEmpty = true; isEmpty && this.#phases.length > 0; this.#phases.shift())
      for (const name of this.#phases[0]?.(this.outcomes) ?? []) {
        isEmpty = false;
        this.#open.set(name, undefined);
        yield name;
      }
  }

  /** Takes the outcome of a run that was handed out. A run that lacked a file is repeated in this process. */
  readonly add = (outcome: O): void => {
    if (!this.#open.has(outcome.run)) return;
    if (outcome.lackedFiles) this.#reruns.push(this.strategy.run(outcome.run).then(this.add));
    else this.#open.set(outcome.run, outcome);
    for (const [name, next] of this.#open) {
      if (next === undefined) return;
      this.#open.delete(name);
      this.#pass(next);
    }
  };

  /** Call it when no more outcomes will come. Passes on the outcomes that were queued behind a lost run. */
  async end(): Promise<void> {
    await Promise.all(this.#reruns);
    for (const outcome of this.#open.values()) {
      if (outcome === undefined) this.#hasLostRuns = true;
      else this.#pass(outcome);
    }
    this.#open.clear();
  }

  /** Makes the runs in this process, and yields after each. */
  async *steps(): AsyncGenerator<undefined, void, void> {
    while (this.hasMore)
      for (const name of this.handOut()) {
        this.add(await this.strategy.run(name));
        yield;
      }
  }

  /** Makes all runs in this process. */
  async runAll(): Promise<readonly O[]> {
    for await (const _ of this.steps());
    return this.outcomes;
  }

  #pass(outcome: O): void {
    this.outcomes.push(outcome);
    this.onOutcome(outcome);
  }
}
