// Looks for the fewest changes to services or to the cluster with which a failed test passes, for the report
// of the failure. It applies candidate changes (candidates.ts) and replays the counterexample: the seed and
// faults that failed. If a fault search found the counterexample, the changed test must also pass that
// search's cases (search/case.ts) and first random seeds, limited to crashes and the counterexample's kinds
// of fault.
//
// If the changed test fails too, the cause of the new failure suggests the next change. For example, a second
// replica survives the crash of one machine, but not of two, so a third replica is tried. The search is
// breadth-first, so that ever more replicas cannot use up the attempts.

import { listOf } from '../../lab/base/wording.ts';
import { causeOf } from '../../lab/observe/cause/cause-of.ts';
import type { PropertyFailure } from '../../lab/properties/failure.ts';
import { fromSchedule } from '../../lab/session/faults/injector.ts';
import { type FaultSchedule, scheduleText } from '../../lab/session/faults/schedule.ts';
import type { ServiceAmendment } from '../../lab/session/session.ts';
import type { ClusterRequest } from '../../lab/setup/cluster.ts';
import { type CheckedRun, checkDefinition, type TestDefinition } from '../run/check-test.ts';
import { type EventLimit, eventLimitOf } from '../run/event-limit.ts';
import { type Workload, withCluster } from '../run/workload.ts';
import { tryHarmfulSides } from '../search/harmful-sides.ts';
import { planCases } from '../search/plan.ts';
import { kindsOf } from '../search/random/rounds.ts';
import { runUnderFaults } from '../search/random/run.ts';
import { CaseRunner } from '../search/runner.ts';
import { changesAgainst, changesFor } from './candidates.ts';
import { causeOfFailure, racesBehind, type Search } from './diagnose.ts';
import { type Candidate, replicasSetting } from './service-candidates.ts';

/** The most simulated events that all runs may use together while looking for one fix. */
const eventBudget = 1_000_000;
const maxChanges = 3;
const maxAttempts = 12;
const maxSeeds = 3;

interface Attempt {
  readonly changes: readonly Candidate[];
  /** The schedules to replay: the counterexample's, then those that failed the attempts leading here. */
  readonly schedules: readonly FaultSchedule[];
}

/** @returns the fix as a sentence; undefined if no change that was tried makes the test pass */
export async function findFix(
  subject: TestDefinition,
  first: CheckedRun,
  failure: PropertyFailure,
  options?: Search,
): Promise<string | undefined> {
  const runner = new AttemptRunner(subject, first, failure, options);
  const queue: Attempt[] = [];
  const seen = new Set<string>();
  const queueFollowUps = (
    { changes, schedules }: Attempt,
    { checked, failure: found }: AttemptFailure,
  ): void => {
    if (found === undefined) return;
    const { session } = checked.run;
    const cause = causeOfFailure(checked, found);
    const againstRaces = racesBehind(checked, found).flatMap((race) => changesAgainst(race, session));
    for (const change of [...againstRaces, ...(cause === undefined ? [] : changesFor(cause, session))]) {
      const isKept = ({ setting, service }: Candidate) =>
        setting !== change.setting || service?.name !== change.service?.name;
      const next = [...changes.filter(isKept), change];
      const key = JSON.stringify(next.map(({ text }) => text).sort((a, b) => (a < b ? -1 : 1)));
      if (next.length > maxChanges || seen.has(key)) continue;
      seen.add(key);
      queue.push({ changes: next, schedules: withSchedule(schedules, session.faults.schedule) });
    }
  };
  queueFollowUps({ changes: [], schedules: [] }, { checked: first, failure });
  for (let attempts = 0; attempts < maxAttempts && runner.hasBudget; attempts++) {
    const attempt = queue.shift();
    if (attempt === undefined) break;
    const failed = await runner.firstFailure(attempt);
    if (failed === undefined)
      return runner.hasBudget ? `${sentenceOf(attempt.changes)} ${runner.scope}` : undefined;
    queueFollowUps(attempt, failed);
  }
  return undefined;
}

function withSchedule(schedules: readonly FaultSchedule[], added: FaultSchedule): readonly FaultSchedule[] {
  return schedules.some((each) => scheduleText(each) === scheduleText(added))
    ? schedules
    : [...schedules, added];
}

function sentenceOf(changes: readonly Candidate[]): string {
  const text = changes.map((change) => change.text).join(', and ');
  return `${text.charAt(0).toUpperCase()}${text.slice(1)}.`;
}

interface AttemptFailure {
  readonly checked: CheckedRun;
  /** Absent if the change has done other harm, so that no further change is tried on top of it. */
  readonly failure?: PropertyFailure;
}

/** Runs the test with the changes of each attempt, until `eventBudget` is used up. */
class AttemptRunner {
  readonly #subject: TestDefinition;
  readonly #seed: string;
  readonly #options: Search | undefined;
  /** All properties except the one being fixed. A change need not fix them, but must not break them. */
  readonly #unrelated: readonly string[];
  /** The properties that fail in the counterexample without any change. */
  #alreadyFailing: readonly string[] | undefined;
  /**
   * A change can make a command wait for ever. Such a run must not use up the budget of the other attempts.
   */
  readonly #maxEventsOfRun: number;
  #events = 0;

  constructor(
    subject: TestDefinition,
    first: CheckedRun,
    failure: PropertyFailure,
    options: Search | undefined,
  ) {
    const { beginning, faults, properties } = first.run.session;
    const used = new Set(['crash', ...faults.schedule.faults.map(({ kind }) => kind)]);
    const kinds = options && kindsOf(options).filter((kind) => used.has(kind));
    this.#subject = subject;
    this.#maxEventsOfRun = eventLimitOf(first).maxEvents;
    this.#seed = beginning.seed;
    this.#options = kinds && kinds.length > 0 ? { ...options, kinds } : options;
    this.#unrelated = properties.results.flatMap(({ text }) => (text === failure.property ? [] : text));
  }

  /** Says which runs a fix has passed. */
  get scope(): string {
    if (this.#options === undefined) return 'Tested in this run only.';
    const kinds = listOf([...new Set(kindsOf(this.#options))]);
    return `Tested in the search of seed ${this.#seed}, with ${kinds} faults.`;
  }

  get hasBudget(): boolean {
    return this.#events < eventBudget;
  }

  /** The first run that fails with these changes; undefined if every run passes, or the budget is used up. */
  async firstFailure({ changes, schedules }: Attempt): Promise<AttemptFailure | undefined> {
    const subject = {
      ...this.#subject,
      workload: changed(this.#subject.workload, changes),
      keepsGoing: true,
    };
    let isCounterexample = true;
    for await (const checked of this.#runs(subject, schedules)) {
      this.#events += checked.events;
      const failures = [checked.workloadFailure ?? [], checked.run.session.properties.failures].flat();
      // Skip the other properties. After a fault search (`#options`), also skip the verdict "not tested".
      const failure = failures.find(
        ({ property, verdict }) =>
          !this.#unrelated.includes(property) && (verdict !== 'not tested' || this.#options === undefined),
      );
      if (failure !== undefined) return { checked, failure };
      if (changes.some((change) => blocksItsService(checked, change))) return { checked };
      if (isCounterexample && (await this.#breaksOthers(checked, schedules))) return { checked };
      isCounterexample = false;
      if (!this.hasBudget) break;
    }
    return undefined;
  }

  /**
   * Whether the changed counterexample violates a property that the unchanged counterexample does not
   * violate.
   */
  async #breaksOthers(checked: CheckedRun, schedules: readonly FaultSchedule[]): Promise<boolean> {
    const violatedIn = ({ run }: CheckedRun): readonly string[] =>
      run.session.properties.failures.flatMap(({ property, verdict }) =>
        verdict === 'not tested' ? [] : property,
      );
    if (violatedIn(checked).length === 0) return false;
    // The original run ended at its first violation, so it has no verdict for the other properties.
    this.#alreadyFailing ??= violatedIn(
      await this.#replay({ ...this.#subject, keepsGoing: true }, schedules[0]),
    );
    return violatedIn(checked).some((property) => !this.#alreadyFailing?.includes(property));
  }

  #replay(subject: TestDefinition, schedule: FaultSchedule | undefined): Promise<CheckedRun> {
    // A fault may miss: a change may have moved a task off the machine on which it was to be killed.
    const faults =
      schedule?.faults.length || schedule?.races?.length
        ? fromSchedule(schedule, { mayMiss: true })
        : undefined;
    return checkDefinition(subject, { seed: this.#seed, faults }, this.#limit());
  }

  #limit(): EventLimit {
    return { maxEvents: Math.min(this.#maxEventsOfRun, eventBudget - this.#events) };
  }

  async *#runs(subject: TestDefinition, schedules: readonly FaultSchedule[]): AsyncGenerator<CheckedRun> {
    const [seed, options] = [this.#seed, this.#options];
    for (const schedule of schedules)
      yield await tryHarmfulSides(subject, await this.#replay(subject, schedule), this.#limit());
    if (options === undefined) return;
    const runner = new CaseRunner(subject, options);
    const { stages } = await planCases(subject, [seed], options);
    for (const each of stages.flat())
      yield await runner.run({ ...each, ignored: this.#unrelated }, this.#limit());
    for (const randomSeed of options.seeds?.slice(0, maxSeeds) ?? [])
      yield await runUnderFaults(subject, randomSeed, options);
  }
}

/**
 * Whether a start-first update of the changed service is stuck, because no node has room for a new task
 * beside the old one. Such an update causes no outage and so passes the test, but the change is no fix.
 */
function blocksItsService({ run: { session } }: CheckedRun, { service }: Candidate): boolean {
  const cause = service && causeOf(session.swarm, { service: service.name });
  return cause?.kind === 'shortfall' && cause.obstacle.kind === 'no node' && cause.obstacle.isBesideOldTask;
}

/** The workload as if its author had made the changes. */
function changed(workload: Workload, changes: readonly Candidate[]): Workload {
  const amendCluster = (cluster: ClusterRequest): ClusterRequest =>
    changes.reduce((all, change) => change.cluster?.(all) ?? all, cluster);
  // Change the replicas only at creation or `stack deploy`, because a script may scale on purpose.
  const amendService: ServiceAmendment = (spec, isDefinition) =>
    changes
      .filter(
        ({ service, setting }) =>
          service?.name === spec.name && (isDefinition || setting !== replicasSetting),
      )
      .reduce((all, { service }) => service?.change(all) ?? all, spec);
  const amended: Workload = {
    ...workload,
    start: (session, io) => {
      session.amendService = amendService;
      // The services of a saved swarm were created with the world.
      if (session.beginning.cluster.content?.services !== undefined) session.reset(session.beginning);
      return workload.start(session, io);
    },
  };
  return withCluster(amended, amendCluster);
}
