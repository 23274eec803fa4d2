// A search in progress: hands out the runs that are still worth doing, and collects their outcomes.

import { isProperSubset } from '../campaign/failure-sets.ts';
import type { Work } from '../campaign/local.ts';
import type { Subject } from '../campaign/random-run.ts';
import { type Shard, wholeCampaign } from '../campaign/shard.ts';
import { runsOf, type SearchPlan, setsIn } from './plan.ts';
import type { PreparedSearch } from './prepare.ts';
import type { FailureSet } from './result.ts';
import type { RunOutcome } from './runs.ts';

export class Search {
  readonly plan: SearchPlan;
  readonly outcomes: RunOutcome[] = [];
  readonly #prepared: PreparedSearch;
  readonly #shard: Shard;
  /** The set of each run that has been handed out and has no outcome. */
  readonly #open = new Map<string, FailureSet>();
  /** For each property, the sets that are known to break it. */
  readonly #failing: readonly Set<FailureSet>[];
  readonly #reruns: Promise<void>[] = [];
  #isHandedOut = false;
  /** How many runs of the shard were skipped. */
  skipped = 0;

  constructor(prepared: PreparedSearch, shard = wholeCampaign) {
    this.#prepared = prepared;
    this.#shard = shard;
    this.plan = prepared.plan;
    this.#failing = this.plan.properties.map(({ baseline }) => new Set(baseline === undefined ? [] : [[]]));
  }

  get subject(): Subject {
    return this.#prepared.runner.subject;
  }

  /** Whether every run of the shard has an outcome or was skipped. */
  get isFinished(): boolean {
    return this.#isHandedOut && this.#open.size === 0;
  }

  /** Does a run in this process. */
  readonly run = (name: string): Promise<RunOutcome> =>
    this.#prepared.runner.run(name, this.#prepared.spec.judged);

  /** @param onProgress called after each outcome */
  work(stop: AbortSignal, onProgress: () => void = () => {}): Work<RunOutcome> {
    const { spec, files } = this.#prepared;
    const onOutcome = (outcome: RunOutcome): void => {
      if (outcome.lackedFiles) this.#reruns.push(this.run(outcome.run).then(onOutcome));
      else this.#add(outcome);
      onProgress();
    };
    return { runs: this.#handOut(), jobOf: (runs) => ({ spec, files: files.data, runs }), onOutcome, stop };
  }

  /** Waits for the runs that this process repeats, because another lacked their files. */
  async end(): Promise<void> {
    await Promise.all(this.#reruns);
  }

  /**
   * Which supersets are skipped depends on the outcomes that have arrived. The answer does not, because it ignores
   * the supersets that were run all the same.
   */
  *#handOut(): Generator<string> {
    const { number, of } = this.#shard;
    let position = 0;
    for (const set of setsIn(this.plan)) {
      const own = runsOf(this.plan, set).filter(() => position++ % of === number - 1);
      if (this.#failing.every((sets) => [...sets].some((other) => isProperSubset(other, set)))) {
        this.skipped += own.length;
        continue;
      }
      for (const { name } of own) {
        this.#open.set(name, set);
        yield name;
      }
    }
    this.#isHandedOut = true;
  }

  #add(outcome: RunOutcome): void {
    const set = this.#open.get(outcome.run);
    if (set === undefined) return;
    this.#open.delete(outcome.run);
    this.outcomes.push(outcome);
    for (const [i, { verdict }] of outcome.verdicts.entries())
      if (verdict === 'violated') this.#failing[i]?.add(set);
  }
}
