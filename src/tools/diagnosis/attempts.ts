// Tries a fix: runs the user's test (user-test.ts) with candidate changes, within a budget of simulated events.
// The runs that have failed before are replayed first, because they reject most candidates at little cost.

import { ScenarioFailure } from '../../lab/base/failure.ts';
import { fileChanges } from '../../lab/fixes/forms.ts';
import { causeOf } from '../../lab/observe/cause/cause-of.ts';
import type { PropertyFailure } from '../../lab/properties/failure.ts';
import type { ServiceAmendment } from '../../lab/session/session.ts';
import { type CheckedRun, workloadSucceeds } from '../run/check-test.ts';
import { type EventLimit, eventLimitOf } from '../run/event-limit.ts';
import { type Workload, withCluster } from '../run/workload.ts';
import { isFailure, outcomeOf, type RunOutcome, type RunVerdict } from '../sweep/outcome.ts';
import type { Candidate } from './candidate.ts';
import { replicasSetting } from './service-candidates.ts';
import type { Change, Replay, UserTest } from './user-test.ts';

/** The most simulated events that all runs may use together while looking for one fix. */
const eventBudget = 1_500_000;

export interface Attempt {
  readonly changes: readonly Candidate[];
  /** The counterexample, and then the runs that failed the attempts leading here. */
  readonly replays: readonly Replay[];
}

/** The property still fails. */
interface FailedAttempt {
  readonly kind: 'failed';
  readonly checked: CheckedRun;
  readonly failure: PropertyFailure;
  readonly replay: Replay;
}

/** The property has held in every run. */
export interface Remedy {
  readonly kind: 'remedy';
  /** `unfinished`: the budget has ended first. */
  readonly test: 'passed' | 'failed' | 'unfinished';
  /** How many runs of the test were made. */
  readonly runs: number;
  /** The other properties that fail with the changes, and also without them. */
  readonly remaining: readonly string[];
  /** The changes that a later command of the workload would undo, unless it has them too. */
  readonly overridden: ReadonlySet<Candidate>;
}

/** `rejected`: the changes do harm, or the budget has ended before the counterexample passed. */
export type AttemptResult = FailedAttempt | Remedy | { readonly kind: 'rejected' };

/** Ends the runs of a test early. */
class AttemptEnd extends Error {
  readonly result: AttemptResult;

  constructor(result: AttemptResult = { kind: 'rejected' }) {
    super();
    this.result = result;
  }
}

class BudgetEnd extends Error {}

export class AttemptRunner {
  readonly #test: UserTest;
  /** The property to fix, or `workloadSucceeds`. */
  readonly #property: string;
  /** A change can make a command wait for ever. Such a run must not use up the budget of the other attempts. */
  readonly #limitOfRun: EventLimit;
  /** Whether a property fails in the user's test without any change. */
  readonly #failsUnchanged = new Map<string, boolean>();
  #events = 0;
  hasBudget: boolean;

  constructor(test: UserTest, first: CheckedRun, failure: PropertyFailure) {
    this.#test = test;
    this.#property = failure === first.workloadFailure ? workloadSucceeds : failure.property;
    this.#limitOfRun = eventLimitOf(first);
    this.hasBudget = first.events < eventBudget;
  }

  /** Changes nothing in the system. Every property gets its verdict, and each run counts against the budget. */
  readonly #unchanged: Change = (subject) => ({
    ...subject,
    ...this.#limitOfRun,
    keepsGoing: true,
    afterRun: async ({ events }) => {
      this.#events += events;
      const share = this.#events / eventBudget;
      this.hasBudget &&= share < 1 && (await this.#test.mayContinue?.(share)) !== false;
      if (!this.hasBudget) throw new BudgetEnd();
    },
  });

  async run({ changes, replays }: Attempt): Promise<AttemptResult> {
    const overridden = new Set<Candidate>();
    const amend = amendmentOf(changes, overridden);
    const change: Change = (subject) => this.#unchanged({ ...subject, workload: amend(subject.workload) });
    const remaining = new Set<string>();
    let runs = 0;
    const remedy = (test: Remedy['test']): Remedy => ({
      kind: 'remedy',
      test,
      runs,
      remaining: [...remaining],
      overridden,
    });
    // The faults of an earlier run name machines, which are no longer one zone after a move.
    const earlier = changes.some(({ labels }) => labels === 'moved') ? [] : replays;
    let hasEvidence = false;
    try {
      for (const replay of earlier) await this.#requirePass(replay, change, changes);
      hasEvidence = earlier.length > 0;
      const hasPassed = await this.#test.repeat(change, async (outcome, replay) => {
        const failed = failedIn(outcome).filter((property) => !remaining.has(property));
        if (failed.includes(this.#property)) throw this.#endAt(await replay(change), replay);
        for (const property of failed) {
          // Until the property is known to fail anyway, the change may be what breaks it.
          hasEvidence = false;
          if (!(await this.#failsWithoutChange(property, replay))) throw new AttemptEnd();
          remaining.add(property);
        }
        [runs, hasEvidence] = [runs + 1, earlier.length > 0];
      });
      return remedy(hasPassed && remaining.size === 0 ? 'passed' : 'failed');
    } catch (error) {
      if (error instanceof AttemptEnd) return error.result;
      if (error instanceof BudgetEnd && hasEvidence) return remedy('unfinished');
      // A front end refuses a workload that fails without faults, or options that no longer fit its machines.
      if (error instanceof BudgetEnd || error instanceof ScenarioFailure) return { kind: 'rejected' };
      throw error;
    }
  }

  /** @throws AttemptEnd if the property fails in the replay, or the changes do harm there */
  async #requirePass(replay: Replay, change: Change, changes: readonly Candidate[]): Promise<void> {
    const checked = await replay(change);
    const violated = violatedIn(checked);
    if (violated.includes(this.#property)) throw this.#endAt(checked, replay);
    if (changes.some((each) => blocksItsService(checked, each))) throw new AttemptEnd();
    if (violated.length === 0) return;
    // The original run ended at its first violation, so it has no verdict for the other properties.
    const before = violatedIn(await replay(this.#unchanged));
    if (violated.some((property) => !before.includes(property))) throw new AttemptEnd();
  }

  #endAt(checked: CheckedRun, replay: Replay): AttemptEnd {
    const failure =
      this.#property === workloadSucceeds
        ? checked.workloadFailure
        : checked.run.session.properties.failures.find(({ property }) => property === this.#property);
    return new AttemptEnd(failure && { kind: 'failed', checked, failure, replay });
  }

  /** @param replay a run in which the property fails with a change. It usually answers without a further search */
  async #failsWithoutChange(property: string, replay: Replay): Promise<boolean> {
    const fails =
      this.#failsUnchanged.get(property) ??
      (violatedIn(await replay(this.#unchanged)).includes(property) || (await this.#searchFor(property)));
    this.#failsUnchanged.set(property, fails);
    return fails;
  }

  /** Whether the unchanged test has a run in which the property fails. */
  async #searchFor(property: string): Promise<boolean> {
    try {
      await this.#test.repeat(this.#unchanged, async (outcome) => {
        if (failedIn(outcome).includes(property)) throw new AttemptEnd();
      });
      return false;
    } catch (error) {
      if (error instanceof AttemptEnd) return true;
      throw error;
    }
  }
}

/** The properties that fail in a run, and `workloadSucceeds` if the workload does. */
function failedIn(
  { properties, workload }: RunOutcome,
  isCounted: (verdict: RunVerdict) => boolean = isFailure,
): readonly string[] {
  return [...properties, { ...workload, property: workloadSucceeds }].flatMap((each) =>
    isCounted(each) ? each.property : [],
  );
}

/** Leaves out the verdict "not tested", which a replayed fault that misses can cause. */
function violatedIn(checked: CheckedRun): readonly string[] {
  return failedIn(outcomeOf('', checked), ({ verdict }) => verdict === 'violated');
}

/**
 * Whether a start-first update of the changed service is stuck, because no node has room for a new task
 * beside the old one. Such an update causes no outage and so passes the test, but the change is no fix.
 */
function blocksItsService({ run: { session } }: CheckedRun, { service }: Candidate): boolean {
  const cause = service && causeOf(session.swarm, { service: service.name });
  return cause?.kind === 'shortfall' && cause.obstacle.kind === 'no node' && cause.obstacle.isBesideOldTask;
}

/**
 * Returns a function that gives a workload the changes, as if its author had made them.
 * @param overridden receives each change that an update of the service would have undone
 */
function amendmentOf(
  changes: readonly Candidate[],
  overridden: Set<Candidate>,
): (workload: Workload) => Workload {
  const amendService: ServiceAmendment = (given, occasion) =>
    changes.reduce((spec, candidate) => {
      const { service, setting } = candidate;
      // Change the replicas only at creation or `stack deploy`, because a script may scale on purpose.
      if (service?.name !== spec.name || (occasion !== 'definition' && setting === replicasSetting))
        return spec;
      if (occasion === 'update' && fileChanges(spec, service.change).length > 0) overridden.add(candidate);
      return service.change(spec);
    }, given);
  return (workload) =>
    withCluster(
      {
        ...workload,
        start: (session, io) => {
          session.amendService = amendService;
          const amendSwarm = (): void => {
            session.swarm.amendSwarm = (given) =>
              changes.reduce((spec, each) => each.swarm?.(spec) ?? spec, given);
            session.swarm.amendBalancer = (given) =>
              changes.reduce((config, each) => each.balancer?.(config) ?? config, given);
            for (const { commands } of changes) if (commands) session.fibers.start(commands(session.swarm));
          };
          amendSwarm();
          session.onWorldReplaced(amendSwarm);
          // The services of a saved swarm were created with the world.
          if (session.beginning.cluster.content?.services !== undefined) session.reset(session.beginning);
          return workload.start(session, io);
        },
      },
      (cluster) => changes.reduce((all, change) => change.cluster?.(all) ?? all, cluster),
    );
}
