// The runner: executes a workload with a seed while faults are injected, and gives each property its verdict.
// `swarmlab run`, campaigns, property tests and lessons only choose what to pass to it.

import { Rejection } from '../../lab/base/failure.ts';
import type { Property } from '../../lab/properties/conditions/condition.ts';
import { parseProperty } from '../../lab/properties/conditions/parse.ts';
import { propertyLine } from '../../lab/properties/lines.ts';
import type { FinishOptions } from '../../lab/properties/properties.ts';
import type { CustomProperty } from '../../lab/properties/stated-property.ts';
import type { FaultSource } from '../../lab/session/faults/injector.ts';
import type { Plan } from '../../lab/session/plan/plan.ts';
import { Session, type SessionOptions } from '../../lab/session/session.ts';
import { assert } from '../../simulation/sim/assert.ts';
import { throwIfAbandoned, watchForAbandonment } from '../io/abandon.ts';
import { hideValuesIn } from '../io/hiding/watch.ts';
import { Progress } from '../io/progress.ts';
import { dataProperties } from './data-services.ts';
import { strictProblem } from './not-simulated.ts';
import { unusedImages } from './unused-images.ts';
import type { Execution, FailedDeploy } from './workload.ts';
import { mustStop, type Workload, type WorkloadFailure, type WorkloadIo } from './workload.ts';

export interface Test {
  readonly workload: Workload;
  /** The seed of the run. With `faults`, it is also the seed of every world that the workload creates. */
  readonly seed: string;
  readonly faults?: FaultSource | undefined;
  /** Properties that apply from the start and to every world, in addition to those that the workload states. */
  readonly properties?: readonly (string | CustomProperty)[] | undefined;
}

const defaultProperty = 'all converged';

export interface TestOptions
  extends WorkloadIo,
    FinishOptions,
    Pick<SessionOptions, 'invariants' | 'trace' | 'onStart' | 'onLine' | 'hasStory'> {
  /** Every property gets its verdict, even after a violation or a failure of the workload. Default: false. */
  readonly keepsGoing?: boolean;
  /** If neither the test nor its workload has a property, every service must converge and keep its data. Default: false. */
  readonly needsProperty?: boolean;
  /** The run does not pass if something in it was not simulated. Default: false. */
  readonly strict?: boolean;
  /**
   * Whether to excuse a command that fails because a fault has taken down or cut off `ownMachine`, the
   * machine on which the workload runs. The faults then continue, and the properties are judged. Default: no.
   */
  readonly excuses?: (ownMachine: string) => boolean;
  /** Set if the caller replaces the world by a copy of a lab's, and has copied its hidden values. Default: false. */
  readonly isClone?: boolean;
  /** Called before the workload starts. */
  readonly onSession?: (session: Session) => void;
  /** Called before the rest of the run. `isComplete`: the workload has run to its end without a failure. */
  readonly onWorkloadEnd?: (session: Session, isComplete: boolean) => void;
}

export interface TestRun {
  /** The session in its final state, with the verdicts of its properties and assertions. */
  readonly session: Session;
  readonly failure: WorkloadFailure | undefined;
  /** The workload's own machine, if its loss has ended the workload. `failure` is then undefined. */
  readonly lostOwnMachine: string | undefined;
  /** What the simulator has thrown, such as a violated invariant. */
  readonly error: unknown;
  /** The properties that a replay has to add to the workload: the test's properties, or the default one. */
  readonly addedProperties: readonly string[];
  /** Why a strict run does not pass. */
  readonly strictProblem: string | undefined;
  /** Where the workload was when it ended. */
  readonly location: string | undefined;
  /** The requests that the workload has sent, as lines of a report; undefined unless it is a client. */
  readonly requests: readonly string[] | undefined;
  /** The last lines that the workload has printed, if it is a program of the host. */
  readonly output: readonly string[] | undefined;
  /** Notes on what did not count as a failure, such as an exit code that the user allows. */
  readonly remarks: readonly string[];
  /** When the workload ended, in microseconds. */
  readonly workloadEnd: number;
  /** Whether a violation has ended the run before the workload's last line. */
  readonly wasCutShort: boolean;
  /** Whether a script has ended before its background jobs, which then do nothing more. */
  readonly hasUnfinishedJobs: boolean;
  /** A `docker stack deploy` after whose failure a script has continued, before any fault. */
  readonly failedDeploy: FailedDeploy | undefined;
  /** The locations of a script's commands that printed an error, and whose failure it has not handled. */
  readonly failedLines: readonly string[];
  /** The record of the run; undefined if its world was saved without commands. */
  plan(): Plan | undefined;
}

/**
 * @throws ScenarioFailure if a property is malformed, or the first world cannot be created
 * @throws RunAbandoned after Ctrl-C
 */
export async function runTest(test: Test, options: TestOptions = {}): Promise<TestRun> {
  const steps = stepsOf(test, options);
  let step = steps.next();
  while (step.done !== true)
    step = await Promise.resolve(step.value).then(
      (result) => steps.next(result),
      (error) => steps.throw(error),
    );
  return step.value;
}

/** Like `runTest`, for a synchronous workload such as a scenario. */
export function runTestSync(test: Test, options: TestOptions): TestRun {
  return startTest(test, options)();
}

/** Runs a synchronous workload. Returns a function that ends the run, and gives the properties their verdicts. */
export function startTest(test: Test, options: TestOptions): () => TestRun {
  const steps = stepsOf(test, options);
  let step = steps.next();
  return () => {
    while (step.done !== true) {
      assert(!(step.value instanceof Promise), 'the workload is synchronous');
      step = steps.next(step.value);
    }
    return step.value;
  };
}

/** Yields each result of the workload where an async function would await it. */
function* stepsOf(
  test: Test,
  options: TestOptions,
): Generator<ReturnType<Execution['run']>, TestRun, WorkloadFailure | undefined> {
  const { workload, faults, properties = [] } = test;
  const { setup, replacesWorld = false } = workload;
  const onStart: TestOptions['onStart'] = (world) => {
    watchForAbandonment(world);
    Progress.display?.watch(world);
    options.onStart?.(world);
  };
  const session = new Session(
    { ...setup, fresh: setup.fresh || replacesWorld, seed: workload.seed ?? test.seed },
    { ...options, onStart, faults, keepsSeed: faults !== undefined && workload.seed === undefined },
  );
  // A copy of another world does not call `onStart`.
  session.onWorldReplaced(() => watchForAbandonment(session.swarm.world));
  hideValuesIn(session, options.isClone);
  if (Progress.display) Progress.display.session = session;
  const { keepsGoing = false } = options;
  session.properties.keepsGoing = keepsGoing;
  options.onSession?.(session);
  const parsed = properties.map((each) => (typeof each === 'string' ? parseProperty(each) : each));
  const addPropertiesOnce = (): void => {
    for (const property of parsed.splice(0)) addProperty(property, session);
  };
  if (options.needsProperty === true && properties.length === 0)
    session.properties.addDefault(parseProperty(defaultProperty));
  if (replacesWorld) session.onWorldReplaced(addPropertiesOnce);
  else addPropertiesOnce();
  const execution = workload.start(session, options);
  const now = (): number => session.swarm.world.now;
  let failure: WorkloadFailure | undefined;
  let error: unknown;
  let workloadEnd: number | undefined;
  let planEnd: number | undefined;
  let wasCutShort = false;
  let defaults: readonly string[] | undefined;
  let lostOwnMachine: string | undefined;
  try {
    failure = yield execution.run();
    workloadEnd = now();
    if (session.properties.hasOnlyDefault) defaults = keepDefaults(session);
    if (options.isOverdue?.(session) === true)
      failure = { exitCode: 1, message: 'it still waits long after the fault', wasStopped: true };
    wasCutShort = mustStop(session, options);
    // Skip this caveat if a violation or a fault has ended the workload, which may have been about to use the image.
    if (!wasCutShort && (failure === undefined || !session.faults.hasInjected))
      for (const entry of unusedImages(session)) session.notSimulated.add(entry);
    // Excuse a command or a wait that failed while its own machine was unreachable, unless an assertion failed too.
    // The workload has then ended early, so withdraw the properties about what it has not created.
    const checks = session.checks.failed;
    const failedAt = failure
      ? isFailedCommand(failure)
        ? (failure.at ?? workloadEnd)
        : undefined
      : checks[0]?.at;
    const ownMachine = failedAt === undefined ? undefined : unreachableOwnMachine(session, failedAt);
    if (
      ownMachine !== undefined &&
      checks.every(({ kind }) => kind === 'wait') &&
      options.excuses?.(ownMachine) === true
    ) {
      for (const check of checks) check.isTested = true;
      [failure, lostOwnMachine] = [undefined, ownMachine];
      session.properties.withdrawUnknown();
    }
    options.onWorkloadEnd?.(session, failure === undefined && !wasCutShort);
    if (failure === undefined || keepsGoing) session.faults.finish();
    // End the recorded plan before the final evaluation of the properties, because a replay repeats that.
    planEnd = now();
    if (failure === undefined || failure.isComplete || keepsGoing) session.properties.finish(options);
    if (!session.properties.hasFailed) failure ??= yield execution.verify?.();
  } catch (thrown) {
    error = thrown;
  }
  // The workload may have caught the error, or taken it for its own failure.
  throwIfAbandoned();
  return {
    session,
    failure,
    lostOwnMachine,
    error,
    addedProperties:
      defaults ??
      (session.properties.hasOnlyDefault
        ? [defaultProperty]
        : properties.filter((each) => typeof each === 'string')),
    strictProblem: options.strict === true ? strictProblem(session.notSimulated.member) : undefined,
    location: failure?.location ?? execution.location(),
    requests: execution.requests?.(),
    output: execution.output?.(),
    remarks: execution.remarks?.() ?? [],
    workloadEnd: workloadEnd ?? now(),
    wasCutShort,
    hasUnfinishedJobs: execution.location() !== undefined && execution.jobs?.areRunning() === true,
    failedDeploy: execution.failedDeploy?.(),
    failedLines: [...(execution.failedLines?.() ?? [])],
    plan: () => session.history?.plan(session.beginning, planEnd ?? now()),
  };
}

/** Whether a command failed, not a check or a limit. A script sets `at`; a scenario gets a `Rejection`. */
export function isFailedCommand({ at, cause }: WorkloadFailure): boolean {
  return at !== undefined || cause instanceof Rejection;
}

/** The machine on which the workload runs, if an injected fault had it off or cut off at a virtual time. */
export function unreachableOwnMachine({ swarm, faults }: Session, at: number): string | undefined {
  const machine = swarm.machines[0]?.name ?? '';
  return faults.madeUnreachable(machine, at) ? machine : undefined;
}

function addProperty(property: Property | CustomProperty, session: Session): void {
  session.properties.add(property, /* isPersistent */ true);
  if ('condition' in property) recordProperty(property.text, session);
}

/** States the default properties. Only a workload's end shows that it has no property, and which services have data. */
function keepDefaults(session: Session): readonly string[] {
  const { properties } = session;
  recordProperty(defaultProperty, session);
  const aboutData = dataProperties(session);
  if (aboutData.length > 0) properties.keepDefault();
  for (const text of aboutData) addProperty(retroactive(parseProperty(text)), session);
  return [defaultProperty, ...aboutData];
}

function retroactive(property: Property): Property {
  const { condition } = property;
  return condition.kind === 'keeps its data'
    ? { ...property, condition: { ...condition, isRetroactive: true } }
    : property;
}

function recordProperty(property: string, { history, swarm }: Session): void {
  history?.add(0, swarm.machines[0]?.name ?? '', propertyLine(property));
}
