// Drives `holds(...).assert` in two phases. First `fc.assert` runs the plans, which are generated tests with
// random faults. If all pass, each system among them (a swarm with a setup) is searched with chosen faults
// (systems.ts). A failure in either phase also shrinks the values that the user has passed through `chain`.

import type { Arbitrary, Parameters } from 'fast-check';
import * as fc from 'fast-check';
import { ScenarioFailure } from '../../lab/base/failure.ts';
import { boolean, duration, rejectMisspelt } from '../../lab/base/validate.ts';
import { millisecond } from '../../simulation/model/duration.ts';
import { systemChecks } from '../../tools/project/system.ts';
import { caveatChecks } from '../../tools/sweep/caveat-options.ts';
import type { Gap } from '../../tools/sweep/gaps.ts';
import { withChainedValues, withSmallerValues } from './chained-values.ts';
import { type AbortOptions, checkSignal } from './open-system.ts';
import { planToRun, systemPlanOf } from './plan-faults.ts';
import type { TestPlan } from './plan-options.ts';
import type { PlanVerdict } from './plan-test.ts';
import { deadlineAfter } from './progress.ts';
import type { SearchLimits, System, Systems } from './systems.ts';

/** The parameters of `fc.assert`, and those of the runs with chosen faults. */
export type AssertParameters = Parameters<[TestPlan]> &
  AbortOptions & {
    /** False leaves out the runs with chosen faults, so that `numRuns` is the number of runs. Default: true. */
    readonly search?: boolean;
    /**
     * No run starts after this wall-clock time, such as `30s` or a number of milliseconds, except to report a failure.
     * A pass then has a caveat. Default: no limit.
     */
    readonly timeLimit?: string | number;
  };

type Describe = NonNullable<PlanVerdict['describe']>;

interface PlanRunner {
  readonly run: (plan: TestPlan) => Promise<PlanVerdict>;
  /** Resolves to undefined if every case has passed. */
  readonly search: (system: System, limits: SearchLimits) => Promise<Describe | undefined>;
  readonly warn: (text: string) => void;
  /** Whether there is time to try smaller values after a failure. */
  readonly mayShrink: () => boolean;
}

/** Defers the costly report: while fast-check shrinks, only the last plan that fails needs a report. */
class FailedPlan extends Error {
  readonly describe: Describe;

  constructor(describe: Describe) {
    super('the plan has failed');
    this.describe = describe;
  }
}

/**
 * Runs the random plans, and then searches their systems. Rejects as `fc.assert` does, with the report as the cause.
 * @returns a gap if the time limit skipped some of the random plans
 * @internal
 */
export async function searchPlans(
  given: Arbitrary<TestPlan>,
  { signal, search: searches = true, timeLimit, ...parameters }: AssertParameters,
  systems: Systems,
  runner: PlanRunner,
): Promise<readonly Gap[]> {
  const { run, warn, mayShrink } = runner;
  checkParameters(parameters);
  if (signal !== undefined) checkSignal('assert.signal', signal);
  boolean('assert.search', searches);
  const plans = withChainedValues(given);
  const ownLimit = millisecondsOf(timeLimit);
  const isOwnTimeUp = deadlineAfter(ownLimit);
  const isTimeUp = timeLimitOf(parameters, ownLimit);
  let planCount = 0;
  let hasSkippedPlans = false;
  let latestRun: Promise<PlanVerdict> | undefined;
  let isRunning = false;
  let hasFailed = false;
  let failedSetup: string | undefined;
  const property = fc.asyncProperty(plans, async (plan) => {
    // This error interrupts fast-check. Any other error would count as a failure and start shrinking.
    if (signal?.aborted) throw new fc.PreconditionFailure(true);
    hasSkippedPlans = planCount > 0 && isOwnTimeUp();
    if (hasSkippedPlans) throw new fc.PreconditionFailure(true);
    planCount += 1;
    // Skip plans with the setup that has just failed. The report shrinks the swarm and the faults itself
    // (shrink.ts), so fast-check only has to shrink the user's values.
    const setup = planToRun(plan).faults && systems.setups.of(plan);
    if (setup !== undefined && setup === failedSetup) return;
    if (hasFailed && !mayShrink()) return;
    latestRun = run(plan);
    isRunning = true;
    const { describe, fork } = await latestRun;
    if (describe === undefined) {
      isRunning = false;
      return void systems.add(plan, fork);
    }
    [hasFailed, failedSetup] = [true, setup];
    const error = needsReportEarly(parameters) ? await describe() : new FailedPlan(describe);
    isRunning = false;
    throw error;
  });
  try {
    await fc.assert(property, parameters);
  } catch (error) {
    signal?.throwIfAborted();
    throw await withReportAsCause(error);
  }
  signal?.throwIfAborted();
  // At its time limit, fast-check does not wait for the plan that is running.
  const wasRunning = isRunning;
  const { describe } = (await latestRun) ?? {};
  if (describe !== undefined && (wasRunning || isTimeUp())) throw await describe();
  if (searches && timeLimit === undefined && !isTimeUp() && hasPlugins(parameters, planCount))
    warn(pluginWarning);
  let wasInterrupted = false;
  const reasonToStop = (): Gap | undefined => {
    if (!searches) return searchOff;
    wasInterrupted = isTimeUp();
    return wasInterrupted ? timeUp : undefined;
  };
  for (const system of systems.all) await searchAndShrink(system, plans, runner, { reasonToStop });
  if (wasInterrupted && settingOf(parameters, 'markInterruptAsFailure') === true)
    throw new Error(`Property interrupted during the runs with chosen faults: ${timeUp.remedy}.`);
  return hasSkippedPlans
    ? [{ ...timeUp, message: `further random plans: the time limit has passed after ${planCount}` }]
    : [];
}

/**
 * Returns the plans that `searchPlans` runs if none fails. Without a seed those are random, so seed 1 is used.
 * @internal
 */
export async function allPlans(
  given: Arbitrary<TestPlan>,
  { seed, numRuns, examples }: AssertParameters,
): Promise<readonly TestPlan[]> {
  const property = fc.asyncProperty<[TestPlan]>(withChainedValues(given), async () => {});
  const parameters: Parameters<[TestPlan]> = {
    seed: seed ?? fc.readConfigureGlobal().seed ?? 1,
    ...(numRuns && { numRuns }),
    ...(examples && { examples }),
  };
  // Version 5 of fast-check returns a promise.
  return (await fc.sample(property, parameters)).flat();
}

const pluginWarning =
  "the plugins of fast-check cover only the random plans, not the chosen faults after them: for a time limit on both, pass timeLimit: '30s' to assert";

/** Whether fast-check has plugins. Global plugins cannot be read, so they are inferred from an early end. */
function hasPlugins(parameters: object, planCount: number): boolean {
  const plugins = settingOf(parameters, 'plugins');
  if (Array.isArray(plugins) && plugins.length > 0) return true;
  const skipsPlans = ['path', 'ignoreEqualValues'].some((name) => settingOf(parameters, name));
  return !skipsPlans && planCount < Number(settingOf(parameters, 'numRuns') ?? 100);
}

function millisecondsOf(timeLimit: string | number = Number.POSITIVE_INFINITY): number {
  const time =
    typeof timeLimit === 'number' ? timeLimit : duration('assert.timeLimit', timeLimit) / millisecond;
  if (time > 0) return time;
  throw new ScenarioFailure(`assert.timeLimit must be positive, such as '30s', not ${timeLimit}`);
}

const searchOff = {
  id: 'search-off',
  subject: 'the plans',
  message: 'chosen faults, such as the loss of each machine: the plans got only random faults',
  remedy: 'remove `search: false`',
};

const timeUp = {
  id: 'search-cut-short',
  subject: 'the plans',
  message: 'some chosen faults, such as the loss of each machine: the time limit has ended their search',
  remedy: 'raise the time limit, or lower numRuns',
};

/** Reads a local or global parameter of fast-check, even if the installed version does not declare it. */
function settingOf(parameters: object, name: string): unknown {
  return new Map(Object.entries({ ...fc.readConfigureGlobal(), ...parameters })).get(name);
}

/** Returns a function that tells whether `ownLimit` or a time limit of fast-check has passed since this call. */
function timeLimitOf(parameters: object, ownLimit: number): () => boolean {
  const limits = ['interruptAfterTimeLimit', 'skipAllAfterTimeLimit'].map((name) =>
    settingOf(parameters, name),
  );
  return deadlineAfter(Math.min(ownLimit, ...limits.filter((limit) => typeof limit === 'number')));
}

/** Whether fast-check quotes a plan's error, or passes it to the user's code, before `fc.assert` rejects. */
function needsReportEarly(parameters: object): boolean {
  const settings = { ...fc.readConfigureGlobal(), ...parameters };
  return ['reporter', 'asyncReporter', 'includeErrorInReport', 'plugins'].some((key) => key in settings);
}

/** The error of `fc.assert`, with the report of the failed plan as its cause. */
async function withReportAsCause(error: unknown): Promise<unknown> {
  if (!(error instanceof Error) || !(error.cause instanceof Error)) return error;
  const cause = error.cause instanceof FailedPlan ? await error.cause.describe() : error.cause;
  return framelessError(
    cause,
    error.message.replace(
      /\nCounterexample: \[generated faults\]$|\nShrunk 0 time.*|\n+Hint: (?:Enable verbose mode|Increase the verbosity).*$/gm,
      '',
    ),
  );
}

/**
 * Wraps `cause` in an error without stack frames. Test runners print the cause last, and a second copy of its
 * frames would push it off the screen.
 */
function framelessError(cause: Error, message: string): Error {
  // The first line of the cause names the property, and Vitest prints errors with equal stacks only once.
  const error = new Error(`${message}\n${cause.message.split('\n')[0]}`, { cause });
  error.stack = `${error.name}: ${error.message}`;
  return error;
}

/**
 * Searches one system. If a case fails, repeats the search with each smaller value from the user's `chain`,
 * recursively, and rejects with the report for the smallest value that still fails.
 */
async function searchAndShrink(
  system: System,
  plans: Arbitrary<TestPlan>,
  runner: PlanRunner,
  limits: SearchLimits,
): Promise<void> {
  const describe = await runner.search(system, limits);
  if (describe === undefined) return;
  for (const plan of withSmallerValues(plans, system.plan)) {
    if (!runner.mayShrink()) break;
    await searchAndShrink({ ...system, plan, deployed: new Map() }, plans, runner, {
      ...limits,
      isShrinking: true,
    });
  }
  const lines = ['Property failed after faults that swarmlab chose'];
  if (system.plan.chainedValues !== undefined)
    lines.push(`Counterexample: ${fc.stringify([systemPlanOf(system.plan)])}`);
  throw framelessError(await describe(), lines.join('\n'));
}

const misplacedOptions = [
  ...['properties', 'invariants', 'faults', 'replay', 'setup', 'runs'],
  ...Object.keys({ ...caveatChecks, ...systemChecks }),
];

/**
 * Rejects options of other functions, and misspellings. fast-check ignores unknown keys, and not all of them
 * can be rejected here, because the valid keys differ between its versions.
 */
function checkParameters(parameters: object): void {
  const misplaced = misplacedOptions.find((key) => key in parameters);
  if (misplaced !== undefined)
    throw new ScenarioFailure(
      `assert has no option ${misplaced}: it takes those of fc.assert, such as numRuns and seed`,
    );
  rejectMisspelt('assert', parameters, ['numRuns', 'seed', 'endOnFailure', 'signal', 'search', 'timeLimit']);
}
