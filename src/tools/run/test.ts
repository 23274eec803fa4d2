// The runner: executes a workload with a seed, beside a fault schedule, and gives its properties their verdicts.
// `swarmlab run`, campaigns, property tests and lessons only choose what to pass to it.

import type { Property } from '../../lab/properties/conditions/condition.ts';
import { parseProperty } from '../../lab/properties/conditions/parse.ts';
import { propertyLine } from '../../lab/properties/lines.ts';
import type { CustomProperty, FinishOptions } from '../../lab/properties/properties.ts';
import type { FaultSource } from '../../lab/session/faults/injector.ts';
import type { Plan } from '../../lab/session/plan/plan.ts';
import { Session, type SessionOptions } from '../../lab/session/session.ts';
import { strictProblem } from './not-simulated.ts';
import { mustStop, type Workload, type WorkloadFailure, type WorkloadIo } from './workload.ts';

export interface Test {
  readonly workload: Workload;
  /** With `faults`, it is also the seed of every world that the workload creates. */
  readonly seed: string;
  readonly faults?: FaultSource | undefined;
  /** They apply from the start and to every world, in addition to those that the workload states. */
  readonly properties?: readonly (string | CustomProperty)[] | undefined;
}

export interface TestOptions
  extends WorkloadIo,
    FinishOptions,
    Pick<SessionOptions, 'invariants' | 'trace' | 'onStart' | 'onLine' | 'hasStory'> {
  /** Every property gets its verdict, also after another is violated or the workload has failed. Default: false. */
  readonly keepsGoing?: boolean;
  /** The run does not pass if something in it was not simulated. Default: false. */
  readonly strict?: boolean;
  /** Called before the workload starts. */
  readonly onSession?: (session: Session) => void;
}

export interface TestRun {
  /** In its final state, with the verdicts of its properties and assertions. */
  readonly session: Session;
  readonly failure: WorkloadFailure | undefined;
  /** What the simulator has thrown, such as a violated invariant. */
  readonly error: unknown;
  /** Why a strict run does not pass. */
  readonly strictProblem: string | undefined;
  /** Where the workload was when it ended. */
  readonly location: string | undefined;
  /** As in `Execution`; undefined unless the workload is a client. */
  readonly requests: readonly string[] | undefined;
  /** As in `Execution`. */
  readonly output: readonly string[] | undefined;
  /** As in `Execution`. */
  readonly remarks: readonly string[];
  /** When the workload ended, in microseconds. */
  readonly workloadEnd: number;
  /** Whether a violation has ended the run before the workload's last line. */
  readonly wasCutShort: boolean;
  /** The record of the run; undefined if its world was saved without commands. */
  plan(): Plan | undefined;
}

/** @throws ScenarioFailure if a property is malformed, or the first world cannot be created */
export async function runTest(test: Test, options: TestOptions = {}): Promise<TestRun> {
  const { workload, faults, properties = [] } = test;
  const { setup, replacesWorld = false } = workload;
  const session = new Session(
    { ...setup, fresh: setup.fresh || replacesWorld, seed: workload.seed ?? test.seed },
    { ...options, faults, keepsSeed: faults !== undefined && workload.seed === undefined },
  );
  const { keepsGoing = false } = options;
  session.properties.keepsGoing = keepsGoing;
  options.onSession?.(session);
  const parsed = properties.map((each) => (typeof each === 'string' ? parseProperty(each) : each));
  const stateAll = (): void => {
    for (const property of parsed.splice(0)) state(property, session);
  };
  if (replacesWorld) session.onWorldReplaced(stateAll);
  else stateAll();
  const execution = workload.start(session, options);
  const now = (): number => session.swarm.world.now;
  let failure: WorkloadFailure | undefined;
  let error: unknown;
  let workloadEnd: number | undefined;
  let planEnd: number | undefined;
  let wasCutShort = false;
  try {
    failure = await execution.run();
    workloadEnd = now();
    if (options.isOverdue?.(session) === true)
      failure = { exitCode: 1, message: 'it still waits long after the fault', wasStopped: true };
    wasCutShort = mustStop(session, options);
    if (failure === undefined || keepsGoing) session.faults.finish();
    // A replay evaluates the properties again.
    planEnd = now();
    if (failure === undefined || failure.isComplete || keepsGoing) session.properties.finish(options);
    if (!session.properties.hasFailed) failure ??= await execution.verify?.();
  } catch (thrown) {
    error = thrown;
  }
  return {
    session,
    failure,
    error,
    strictProblem: options.strict === true ? strictProblem(session.notSimulated.member) : undefined,
    location: failure?.location ?? execution.location(),
    requests: execution.requests?.(),
    output: execution.output?.(),
    remarks: execution.remarks?.() ?? [],
    workloadEnd: workloadEnd ?? now(),
    wasCutShort,
    plan: () => session.history?.plan(session.beginning, planEnd ?? now()),
  };
}

function state(property: Property | CustomProperty, { properties, history, swarm }: Session): void {
  properties.add(property, true);
  if ('condition' in property) history?.add(0, swarm.machines[0]?.name ?? '', propertyLine(property.text));
}
