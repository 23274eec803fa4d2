// Runs a test and returns its verdict as data, with the faults that took effect and the commands that failed.

import { EventBudget } from '../../lab/base/event-budget.ts';
import { ScenarioFailure } from '../../lab/base/failure.ts';
import { runningContainersOn } from '../../lab/observe/running.ts';
import type { RunPosition } from '../../lab/properties/end-of-run.ts';
import type { PropertyFailure } from '../../lab/properties/failure.ts';
import { type Check, isOnSameLine } from '../../lab/session/checks.ts';
import { fromSchedule } from '../../lab/session/faults/injector.ts';
import { emptySchedule } from '../../lab/session/faults/schedule.ts';
import type { Session } from '../../lab/session/session.ts';
import type { FaultScope } from '../../lab/setup/layout.ts';
import type { SwarmTypes } from '../../simulation/cluster/types.ts';
import { BrokenInvariant } from '../../simulation/invariants/harness/invariant.ts';
import type { Watcher } from '../../simulation/sim/world.ts';
import { type ReportedCause, reportedCause } from './cause.ts';
import { FaultCounter, type FaultCounts, withRequestFaults } from './fault-counts.ts';
import type { StepOptions } from './report-steps.ts';
import {
  isFailedCommand,
  runTest,
  type Test,
  type TestOptions,
  type TestRun,
  unreachableOwnMachine,
} from './test.ts';
import { ViolationCauses } from './violation-causes.ts';
import type { CommandError } from './workload.ts';

/** Stands in place of a property in the failure of a run whose given faults have changed nothing. */
export const faultSchedule = 'the fault schedule';

export interface CheckOptions extends TestOptions {
  /** The budget of the report for which this run is made. Default: the run is free, and its report gets a new budget. */
  readonly budget?: EventBudget | undefined;
  /** A run with more events is stopped, and fails with `the run ends`. Each wait without an event counts as one. */
  readonly maxEvents?: number;
  /** Called after each event, and after each wait without one. If it returns true, the run is stopped as with `maxEvents`. */
  readonly stopsWhen?: (session: Session) => boolean;
  /** Which machines the test lets its faults hit. It decides which zones a run reports as lost. */
  readonly scope?: FaultScope | undefined;
  /** The only property to monitor, which is much faster if others send requests. Default: all. */
  readonly focus?: string | undefined;
}

export interface FailedCommand extends CommandError {
  /** The faults that had been injected by then. */
  readonly faults: FaultCounts;
  /** Whether an engine was in an orderly shutdown, which `faults` counts only at its end. */
  readonly isEngineStopping: boolean;
  /** Whether the command is a `lab wait` whose condition did not become true. */
  readonly hasTimedOut: boolean;
}

export interface RunResult extends RunPosition {
  /** The first property or invariant that did not hold, or else the failure of the workload. */
  readonly broken: PropertyFailure | undefined;
  /** The faults that reached the world. */
  readonly faults: FaultCounts;
}

export interface CheckedRun extends RunResult {
  readonly run: TestRun;
  /** Any failure that is not a monitored property's: an exit code, an assertion, or a simulator error. */
  readonly workloadFailure: PropertyFailure | undefined;
  /** The commands that failed without the workload handling it. */
  readonly failed: readonly FailedCommand[];
  /** The programs of a script that failed after an injected fault, handled or not. */
  readonly errorsUnderFaults: readonly CommandError[];
  readonly causes: ViolationCauses;
  readonly hits: FaultHits;
  /**
   * Set if the workload was held up until a lost machine returned. `took` is how long it ran after faults
   * began, and `usual` is that time in a run without faults, in microseconds. Only campaigns record it.
   */
  readonly waitedForRepair?: { readonly took: number; readonly usual: number };
  /** Repeats of this run on the harmful side of each race that it met. Only a search makes them. All have passed. */
  readonly repeats?: readonly CheckedRun[];
  /** What was observed when a property failed, and for a service what kept Swarm from restoring it. */
  causeOf(failure: PropertyFailure): ReportedCause;
}

/** A test without its seed and its faults: what a series of runs (a *sweep*) has in common. */
export interface TestDefinition
  extends Pick<Test, 'workload' | 'properties'>,
    StepOptions,
    Pick<
      CheckOptions,
      | 'keepsGoing'
      | 'skipsRepair'
      | 'isOverdue'
      | 'invariants'
      | 'needsProperty'
      | 'excuses'
      | 'budget'
      | 'maxEvents'
      | 'scope'
      | 'focus'
    > {
  /** Called before each run, in addition to its own `onSession`. */
  readonly beforeRun?: (session: Session) => void;
  /** Awaited after each run, also after a run that only helps to plan a search. It may throw to end the sweep. */
  readonly afterRun?: (checked: CheckedRun) => Promise<void>;
}

/** Records the leader and the services that the injected faults of a run hit. */
class FaultHits {
  /** The manager that led at the first fault. */
  firstLeader: string | undefined;
  /** The first target of a fault that was the leader when the fault began. */
  leader: string | undefined;
  /** For each target, the services that ran there when a fault began. */
  readonly services = new Map<string, ReadonlySet<string>>();

  /** Wraps `session.faults.beforeFault`, so call this after that listener is set. */
  watch(session: Session): void {
    const { faults } = session;
    const { beforeFault } = faults;
    faults.beforeFault = (fault) => {
      const { swarm } = session;
      const leader = swarm.leader();
      if (faults.schedule.faults.length === 0) this.firstLeader = leader;
      this.leader ??= fault.targets.find((name) => name === leader);
      for (const machine of fault.targets) {
        const names = runningContainersOn(swarm.world, machine).map(
          ({ task }) => task.serviceAnnotations.name,
        );
        this.services.set(machine, new Set([...(this.services.get(machine) ?? []), ...names]));
      }
      beforeFault(fault);
    };
  }
}

/** Makes one run of a sweep. An unmet `sometimes` property is no failure, as another run may satisfy it. */
export async function checkDefinition(
  { workload, properties, beforeRun, afterRun, ...settings }: TestDefinition,
  run: Pick<Test, 'seed' | 'faults'>,
  options: CheckOptions = {},
): Promise<CheckedRun> {
  const onSession = (session: Session): void => {
    beforeRun?.(session);
    options.onSession?.(session);
  };
  const checked = await checkTest(
    { workload, properties, ...run },
    { ...options, ...settings, onSession, sharesSometimes: true },
  );
  await afterRun?.(checked);
  return checked;
}

/** The `property` of a failure that is the workload's own: an exit code, an exception or a limit. */
export const workloadSucceeds = 'the workload succeeds';

/** Runs a test and returns its verdict. It throws the same errors as `runTest`. */
export async function checkTest(
  test: Test,
  { budget, maxEvents, stopsWhen, scope = {}, focus, ...options }: CheckOptions = {},
): Promise<CheckedRun> {
  const failed: FailedCommand[] = [];
  const reported = new Map<PropertyFailure, ReportedCause>();
  const errorsUnderFaults: CommandError[] = [];
  const causes = new ViolationCauses();
  const hits = new FaultHits();
  let startedSession: Session | undefined;
  const counter = new FaultCounter();
  const run = await runTest(test, {
    ...options,
    onSession: (session) => {
      startedSession = session;
      session.faults.scope = scope;
      if (focus !== undefined) session.properties.isMonitored = (property) => property === focus;
      const watchWorld = (): void => {
        session.swarm.world.meter = budget;
        counter.watch(session);
      };
      watchWorld();
      session.onWorldReplaced(watchWorld);
      if (maxEvents !== undefined) stopAfter(session, maxEvents);
      if (stopsWhen !== undefined) stopWhen(session, stopsWhen);
      causes.watch(session);
      // The swarm goes on changing after a violation, so the cause is read at once.
      session.properties.onFailure = (failure, probed) =>
        causes.attempt(() =>
          reported.set(
            failure,
            reportedCause(failure, probed, causes.add(failure, probed, session), session),
          ),
        );
      options.onSession?.(session);
      hits.watch(session);
    },
    onFailure: (failure) => {
      const hasTimedOut = startedSession !== undefined && isTimedOutWait(failure, startedSession);
      const isEngineStopping = startedSession !== undefined && hasStoppingEngine(startedSession);
      failed.push({ ...failure, faults: counter.counts, isEngineStopping, hasTimedOut });
    },
    onErrorUnderFaults: (error) => errorsUnderFaults.push(error),
  });
  run.session.swarm.world.meter = budget ?? new EventBudget();
  await confirmRefusals(test, run.session, options);
  const { failures, results, endOfRun } = run.session.properties;
  const ofWorkload = workloadFailureOf(run, counter.counts);
  return {
    run,
    failed,
    errorsUnderFaults,
    causes,
    hits,
    broken: run.error === undefined ? (failures[0] ?? ofWorkload) : ofWorkload,
    // A malformed property has a failure but no entry in `results`. It counts as a failure of the workload.
    workloadFailure:
      ofWorkload ?? failures.find(({ property }) => !results.some(({ text }) => text === property)),
    ...endOfRun,
    faults: withRequestFaults(counter.counts, run.session.faults.requests.injected),
    causeOf: (failure) => reported.get(failure) ?? { cause: failure.found },
  };
}

/**
 * A command that was refused after an injected fault fails the run only if it is refused without faults too.
 * A search has made that run already, before its first fault.
 */
async function confirmRefusals(test: Test, { checks, faults }: Session, { cwd }: TestOptions): Promise<void> {
  const unsure = [...checks.open].filter(({ kind }) => kind === 'refusal under faults');
  if (unsure.length === 0 || !faults.isGivenSchedule) return;
  const { session } = await runTest(
    { ...test, faults: fromSchedule(emptySchedule) },
    { cwd, hasStory: false, keepsGoing: true },
  );
  for (const check of unsure)
    check.isTested = !session.checks.failed.some(
      (other) => other.kind === 'refusal' && isOnSameLine(other, check),
    );
}

/** Tells a timeout of `lab wait` from a wrong argument. */
function isTimedOutWait({ words }: CommandError, { checks, swarm }: Session): boolean {
  if (words[0] !== 'lab' || words[1] !== 'wait') return false;
  return [...checks.open].some(({ kind, at }) => kind === 'wait' && at === swarm.world.now);
}

function hasStoppingEngine({ swarm }: Session): boolean {
  return swarm.machines.some(({ name }) => swarm.memoryOf(name)?.shutdown !== undefined);
}

function stopAfter(session: Session, maxEvents: number): void {
  let waits = 0;
  watchEachWorld(session, { idle: () => waits++ });
  stopWhen(session, ({ swarm }) => swarm.world.handled + waits > maxEvents);
}

/** Stops a run as soon as `isOver`, even if its swarm has no more events. The run then fails with `the run ends`. */
export function stopWhen(session: Session, isOver: (session: Session) => boolean): void {
  const check = (): void => {
    if (isOver(session)) throw new TooLong();
  };
  watchEachWorld(session, { handled: check, idle: check });
}

function watchEachWorld(session: Session, watcher: Watcher<SwarmTypes>): void {
  session.swarm.watch(watcher);
  session.onWorldReplaced(() => session.swarm.watch(watcher));
}

class TooLong extends Error {}

/** The first problem outside the monitored properties. Its `subject` for `lab explain` is always `last`. */
function workloadFailureOf(
  { session, failure, error, location, workloadEnd, strictProblem }: TestRun,
  faults: FaultCounts,
): PropertyFailure | undefined {
  const { now } = session.swarm.world;
  if (error !== undefined) return failureOfError(error, now);
  const violated = { verdict: 'violated', at: workloadEnd, subject: 'last' } as const;
  const [assertion] = session.checks.failed;
  if (assertion !== undefined) return failureOfAssertion(assertion);
  if (failure === undefined) {
    const { problem } = session.faults;
    const untested = { verdict: 'not tested', at: now, subject: 'last' } as const;
    if (problem !== undefined) return { property: faultSchedule, ...untested, found: problem };
    if (strictProblem === undefined) return undefined;
    return { property: 'everything is simulated', ...untested, found: strictProblem };
  }
  if (location === undefined)
    return { property: 'every line can be typed', ...violated, found: failure.message };
  const ownMachine = isFailedCommand(failure)
    ? unreachableOwnMachine(session, failure.at ?? workloadEnd)
    : undefined;
  // Only an injected fault is named as a cause, because the workload's own faults have not been tested as one.
  const withoutSchedule = faults.total === 0 ? ' without an injected fault' : '';
  const cause = session.faults.hasInjected ? ' because of a fault' : withoutSchedule;
  return {
    property: workloadSucceeds,
    ...violated,
    found: `${location} fails${cause}: ${failure.message}`,
    location,
    ...(ownMachine !== undefined && { ownMachine }),
  };
}

function failureOfAssertion({ command, verdict, at, message, place }: Check): PropertyFailure {
  const failure = { property: command, verdict, at, found: message, subject: 'last' };
  if (place === undefined) return failure;
  const location = `${place.file}: line ${place.line}`;
  return { ...failure, found: `${location}: ${message}`, location };
}

/** The failure of a run that could not continue. */
export function failureOfError(error: unknown, at: number): PropertyFailure {
  const violated = { verdict: 'violated', at, subject: 'last' } as const;
  if (error instanceof BrokenInvariant)
    return { property: error.invariant, invariant: error.id, ...violated, found: error.details };
  if (error instanceof TooLong) return { property: 'the run ends', ...violated, found: 'it was stopped' };
  const [found = ''] = (error instanceof Error ? error.message : String(error)).split('\n');
  const property = error instanceof ScenarioFailure ? 'every line can be typed' : 'the simulation goes on';
  return { property, ...violated, found };
}
