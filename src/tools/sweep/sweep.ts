// A sweep is a series of runs with one overall verdict. This file hands out the runs that a strategy names,
// and collects their outcomes in order from the processes that execute them.

import { unlessAbandoned } from '../io/abandon.ts';
import { hasFailed, type RunOutcome } from './outcome.ts';

/** Says which runs to make, and makes one. It decides no verdict. */
export interface Strategy<O extends RunOutcome> {
  /**
   * The names of the runs, which are asked for one by one.
   * @param outcomes the outcomes so far, in a list that grows. They may make later runs unnecessary
   */
  runs(outcomes: readonly O[]): Iterable<string>;
  /** Further lists of runs. Each is asked for once all runs before it have their outcomes. */
  readonly laterRuns?: readonly Phase<O>[];
  /** Plans the lists after those, which takes runs of its own. A sweep that bails earlier saves that work. */
  readonly planRest?: () => Promise<readonly Phase<O>[]>;
  run(name: string): Promise<O>;
}

/** Returns the names of the next runs. The list `outcomes` grows as outcomes arrive. */
export type Phase<O = RunOutcome> = (outcomes: readonly O[]) => Iterable<string>;

/** Whether a sweep ends with the last of these outcomes, as with `--bail`. Also asked before the first run. */
export type Bails<O = RunOutcome> = (outcomes: readonly O[]) => boolean;

export const atFirstFailure: Bails = (outcomes) => outcomes.slice(-1).some(hasFailed);

export class Sweep<O extends RunOutcome> {
  /** In the order in which the runs were handed out, however many processes make them. */
  readonly outcomes: O[] = [];
  /** Called with each outcome, in that order. */
  onOutcome: (outcome: O) => void = () => {};
  readonly strategy: Strategy<O>;
  /** The runs that have been handed out and not passed on, each with its outcome once that is known. */
  readonly #open = new Map<string, O | undefined>();
  readonly #reruns: Promise<unknown>[] = [];
  /** The lists of runs that have not been handed out to their end. */
  readonly #phases: Phase<O>[];
  #planRest: Strategy<O>['planRest'];
  readonly #bails: Bails<O>;
  #hasLostRuns = false;
  /** The outcomes of later runs are then dropped, so that the result does not depend on how many have started. */
  hasBailed: boolean;
  /** While it is set, `handOut` ends early. Its next call continues the same list. */
  isPaused = false;

  constructor(strategy: Strategy<O>, bails: Bails<O> = () => false) {
    this.strategy = strategy;
    this.#phases = [strategy.runs.bind(strategy), ...(strategy.laterRuns ?? [])];
    this.#planRest = strategy.planRest;
    this.#bails = bails;
    this.hasBailed = bails([]);
  }

  /** Whether every run of the strategy has an outcome, up to the one at which the sweep has bailed. */
  get isFinished(): boolean {
    return !this.hasMore && this.#open.size === 0 && !this.#hasLostRuns;
  }

  /** Whether `handOut` has more runs. Ask after `end`. */
  get hasMore(): boolean {
    return (this.#phases.length > 0 || this.#planRest !== undefined) && !this.#hasLostRuns && !this.hasBailed;
  }

  /** Call it before `handOut`. */
  async plan(): Promise<void> {
    if (this.#phases.length > 0) return;
    this.#phases.push(...((await this.#planRest?.()) ?? []));
    this.#planRest = undefined;
  }

  /** Hands out the next list of runs that is not empty. Later lists wait for the outcomes of this one. */
  *handOut(): Generator<string> {
    for (let isEmpty = true; isEmpty && this.#phases.length > 0; this.#phases.shift()) {
      const names = (this.#phases[0]?.(this.outcomes) ?? [])[Symbol.iterator]();
      this.#phases[0] = () => ({ [Symbol.iterator]: () => names });
      for (let next = names.next(); next.done !== true; next = names.next()) {
        if (this.hasBailed) return;
        isEmpty = false;
        this.#open.set(next.value, undefined);
        yield next.value;
        if (this.isPaused) return;
      }
    }
  }

  /** Takes the outcome of a run that was handed out. A run that lacked a file is repeated in this process. */
  readonly add = (outcome: O): void => {
    if (!this.#open.has(outcome.run)) return;
    if (outcome.lackedFiles)
      this.#reruns.push(unlessAbandoned(this.strategy.run(outcome.run).then(this.add)));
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
    while (this.hasMore) {
      await this.plan();
      for (const name of this.handOut()) {
        this.add(await this.strategy.run(name));
        yield;
      }
    }
  }

  /** Makes all runs in this process. */
  async runAll(): Promise<readonly O[]> {
    for await (const _ of this.steps());
    return this.outcomes;
  }

  #pass(outcome: O): void {
    this.outcomes.push(outcome);
    this.hasBailed = this.#bails(this.outcomes);
    if (this.hasBailed) this.#open.clear();
    this.onOutcome(outcome);
  }
}
