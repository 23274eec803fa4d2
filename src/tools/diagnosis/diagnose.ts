// Investigates a failed run for its report. It follows the outage to its end, and then looks for a culprit, the
// command of a script whose failure led to the violation. If there is none, it looks for a fix, a change with which
// the test passes.

import { reportEvents } from '../../lab/base/event-budget.ts';
import { InvalidArgument, Rejection } from '../../lab/base/failure.ts';
import { isError } from '../../lab/base/is-error.ts';
import type { Cause, ServiceCause } from '../../lab/observe/cause/cause.ts';
import { causeAmong, causeOf, isBlocked } from '../../lab/observe/cause/cause-of.ts';
import { namesRead } from '../../lab/observe/cause/reads.ts';
import { quorumCause } from '../../lab/observe/cause/votes.ts';
import { DataObserver } from '../../lab/observe/data/observer.ts';
import { shortOutage } from '../../lab/observe/outages/phases.ts';
import { unmetConditions } from '../../lab/operations/conditions.ts';
import { serviceOf } from '../../lab/properties/conditions/condition.ts';
import { isSameFailure, type PropertyFailure } from '../../lab/properties/failure.ts';
import { fromSchedule } from '../../lab/session/faults/injector.ts';
import type { ScheduledFault } from '../../lab/session/faults/schedule.ts';
import type { MetRace } from '../../lab/session/races.ts';
import type { Swarm } from '../../simulation/cluster/swarm.ts';
import { second } from '../../simulation/model/duration.ts';
import { type CheckedRun, checkDefinition, type TestDefinition } from '../run/check-test.ts';
import { optionalStep, type StepErrors } from '../run/optional-step.ts';
import { skippedSteps } from '../run/report-steps.ts';
import { canRepeat, reportBudgetOf, rerunLimitsOf } from '../run/rerun-limits.ts';
import { openOutageOf } from '../run/violation-causes.ts';
import type { CommandError } from '../run/workload.ts';
import { findCulprit } from './culprit.ts';
import { checkOf } from './early-check.ts';
import { type WholeOutage, wholeOutage } from './outage.ts';
import { racesBehind } from './races.ts';
import { isClose, isSameOutage } from './same-outage.ts';
import type { UserTest } from './user-test.ts';

export interface RemedyRows {
  /** Sentences that describe changes, and say how far they were tested. */
  readonly fix?: string | undefined;
  /** What `lab explain` says about the service or the request. */
  readonly explanation?: string | undefined;
  /** A change that the user's test cannot try. */
  readonly advice?: string | undefined;
  /** Sentences that say why there is no fix. */
  readonly noFix?: string | undefined;
  /** What the report has left out because of its cost, and the command that gives it. */
  readonly note?: string | undefined;
}

/** How many other seeds fail in the same situation. Part of the JSON of searches, so the keys are fixed. */
export interface Odds {
  /** The seeds that fail with the same cause. */
  readonly failed: number;
  /** The seeds that were counted, because they have the situation. */
  readonly seeds: number;
  /** The seeds that violate the same property with another cause, or in another outage. Absent if none does. */
  readonly failedOtherwise?: number;
  /** What the last fault, and those that overlap it, hit with every counted seed. Absent if they hit no machine. */
  readonly situation?: Situation;
  /** Set if these services ran on other machines with some seeds, and the faults followed them. */
  readonly aimedAt?: readonly string[];
}

/** What faults hit. Part of the JSON of searches, so the keys are fixed. */
export interface Situation {
  /** The role of each machine. */
  readonly machines: readonly ('leader' | 'follower' | 'worker')[];
  /** Their tasks of the failed service, and of the services that it needs. `version` is set during an update. */
  readonly tasks: readonly {
    readonly service: string;
    readonly count: number;
    readonly version?: 'old' | 'new';
    readonly state?: 'starting' | 'stopping';
  }[];
}

export interface RunFailure extends StepErrors, RemedyRows {
  readonly failure: PropertyFailure;
  /** The failed run, with its session. Absent if the run cannot be repeated here. */
  readonly checked?: CheckedRun | undefined;
  readonly outage?: WholeOutage | undefined;
  /** The scheduled faults that the outage needs. Default: all. */
  readonly faults?: readonly ScheduledFault[] | undefined;
  /** Sentences about the commands that led to a cause that does not go away by itself. */
  readonly commands?: readonly string[] | undefined;
  readonly odds?: Odds | undefined;
  /** The races whose harmful side the failure needs. */
  readonly races?: readonly MetRace[] | undefined;
  /** The command that failed only under the faults, and so caused the failure. */
  readonly culprit?: CommandError | undefined;
  /** The URL of a page with the timeline of the run, or a message that says why there is no page. */
  readonly page?: string;
}

/** A failure whose run is available. */
export interface CheckedFailure extends RunFailure {
  readonly checked: CheckedRun;
}

export async function withOutage(subject: TestDefinition, found: CheckedFailure): Promise<CheckedFailure> {
  const followed = await optionalStep<CheckedFailure>('follow the outage', found, async () => {
    const { checked, failure, stepErrors = [] } = found;
    const outage = await wholeOutage(subject, checked, failure);
    const isTooLong = !outage && openOutageOf(checked.run.session, failure) && !canRepeat(checked);
    return {
      ...found,
      outage,
      races: await racesBehind(subject, found, causeOfFailure(found)),
      ...(isTooLong && { stepErrors: [...stepErrors, 'The run is too long to follow its outage here.'] }),
    };
  });
  return await optionalStep<CheckedFailure>('explain the failure', followed, async () => {
    const cause = causeInRun(followed);
    if (!needsHistory(cause)) return followed;
    // Imported late, because the code that explains a run is slow to load.
    const { historyOf } = await import('./history.ts');
    return { ...followed, explanation: historyOf(followed, cause.service.spec.name) };
  });
}

/**
 * Whether the state shows nothing wrong with a service, so that only the history of the run can say why. `lab explain`
 * prints any other cause as a report does.
 */
function needsHistory(cause: Cause | undefined): cause is ServiceCause {
  return cause?.kind === 'unknown' || (cause?.kind === 'update stopped' && cause.loss === undefined);
}

/** Like `withOutage`, for a run that no search has shrunk. It also finds the faults and commands that matter. */
export async function withOrigins(subject: TestDefinition, given: CheckedFailure): Promise<CheckedFailure> {
  const found = await withOutage(subject, given);
  return await optionalStep<CheckedFailure>('explain the failure', found, async () => {
    const faults = await neededFaults(subject, found);
    const cause = causeInRun(found);
    if (!mayComeFromCommand(cause)) return { ...found, faults };
    const { commandsBehind } = await import('./history.ts');
    return { ...found, faults, commands: commandsBehind(found, cause) };
  });
}

/** Each fault costs at least one more run, so the earlier faults of a long schedule are not tested. */
const maxFaults = 6;

/**
 * The faults of a given schedule, as in `run --faults`, that an outage needs. The test runs again without each of them,
 * the latest first. Undefined for a failure without an outage.
 */
async function neededFaults(
  subject: TestDefinition,
  { checked, failure, outage }: CheckedFailure,
): Promise<readonly ScheduledFault[] | undefined> {
  if (outage === undefined) return undefined;
  const { beginning, faults, swarm } = checked.run.session;
  const hasSameOutage = async (kept: readonly ScheduledFault[]): Promise<boolean> => {
    const again = await checkDefinition(
      { ...subject, ...rerunLimitsOf(checked) },
      { seed: beginning.seed, faults: fromSchedule({ ...faults.schedule, faults: kept }, { mayMiss: true }) },
      { hasStory: false, stopsWhen: (session) => session.swarm.world.now > failure.at + shortOutage },
    );
    const same = again.run.session.properties.failures.find((each) => isSameFailure(each, failure));
    if (same === undefined || !isClose(same.at / second, failure.at / second)) return false;
    const other = await wholeOutage(subject, again, same);
    return other !== undefined && isSameOutage(outage, other);
  };
  const affordable = Math.min(maxFaults, Math.floor(reportBudgetOf(checked).ofStep / swarm.world.handled));
  let needed = faults.schedule.faults;
  for (const fault of needed.toReversed().slice(0, affordable)) {
    const others = needed.filter((each) => each !== fault);
    if (await hasSameOutage(others)) needed = others;
  }
  return needed;
}

/** Whether a cause, or its root cause, depends on a setting of a service or a node. */
function mayComeFromCommand(cause: Cause | undefined): cause is ServiceCause {
  if (cause === undefined || !('service' in cause)) return false;
  const root = cause.root?.cause ?? cause;
  return (
    root.kind === 'too few wanted' || (root.kind === 'shortfall' && isBlocked({ obstacle: root.obstacle }))
  );
}

/** @param test the test that found the failure, and that a fix must pass */
export async function diagnose(
  subject: TestDefinition,
  checked: CheckedRun,
  failure: PropertyFailure,
  test: UserTest,
): Promise<CheckedFailure> {
  if (test.isOneRun) reportBudgetOf(checked).size = reportEvents.oneRun;
  return await withAdvice(subject, await withOrigins(subject, { failure, checked }), test);
}

/** Adds the culprit or the fix to a failure whose outage has been followed. */
export async function withAdvice(
  subject: TestDefinition,
  found: CheckedFailure,
  test: UserTest,
): Promise<CheckedFailure> {
  const { checked, failure } = found;
  return await optionalStep<CheckedFailure>('look for a fix', found, async () => {
    const culprit = await findCulprit(subject, checked, failure);
    // Do not look for a fix for a failed command without a known cause. Its error message says what is wrong.
    const mayHaveFix =
      failure.verdict !== 'not tested' &&
      (failure.location === undefined ||
        causeOfFailure(found) !== undefined ||
        checkOf(found) !== undefined ||
        (found.races ?? []).length > 0);
    const isSkipped = subject[skippedSteps]?.includes('fix') === true;
    if (culprit !== undefined || isSkipped || !(mayHaveFix || isOfLoad(found))) return { ...found, culprit };
    // Imported late, because find-fix.ts loads the search code, which a passing run does not need.
    const { explained, findFix } = await import('./find-fix.ts');
    return { ...found, ...(mayHaveFix ? await findFix(subject, found, test) : explained(found)) };
  });
}

/** Whether the failure is that of `lab load`, whose message only counts the failed requests. */
function isOfLoad(found: CheckedFailure): boolean {
  const [program, command] = failedCommandOf(found)?.words ?? [];
  return program === 'lab' && command === 'load';
}

/**
 * A violated property has the cause of its outage. If the workload itself failed, the cause is looked for among
 * the services that a command still waits for, and those that the failed check named.
 */
export function causeOfFailure(found: RunFailure): Cause | undefined {
  const { checked, failure, outage } = found;
  if (checked === undefined) return undefined;
  const { causes, run } = checked;
  if (failure.location === undefined) return outage?.cause ?? causes.of(failure);
  if (isWholeReason(run.failure?.cause)) return undefined;
  const { swarm } = run.session;
  return causes.attempt(() => {
    if (refusalOf(found) !== undefined) return quorumCause(swarm);
    const words = subjectWords(found);
    const service = asksForData(found) ? words.find((word) => hasLostData(swarm, word)) : undefined;
    return service === undefined ? causeAmong(swarm, words) : causeOf(swarm, { service, about: 'data' });
  });
}

/** Whether the failed check is `SERVICE keeps its data`. */
function asksForData(found: RunFailure): boolean {
  const error = found.checked?.run.failure?.cause;
  const { condition } = (isError(error) && unmetConditions.get(error)) || {};
  return (
    condition?.kind === 'keeps its data' ||
    /keeps its data$/.test(failedCommandOf(found)?.words.join(' ') ?? '')
  );
}

function hasLostData({ world }: Swarm, service: string): boolean {
  return DataObserver.of(world).lostHomeOf(service) !== undefined;
}

/** The words with which the failed property, check or command names its subject. */
export function subjectWords(found: RunFailure): readonly string[] {
  const { checked, failure } = found;
  // A refused command has no subject, because the state of a service does not make the managers refuse it.
  if (checked === undefined || refusalOf(found) !== undefined) return [];
  const { swarm, commands, properties } = checked.run.session;
  if (failure.location === undefined) {
    const { service } = properties.results.find(({ text }) => text === failure.property) ?? {};
    return [service ?? [], checked.causes.readsOf(failure)].flat();
  }
  const error = checked.run.failure?.cause;
  const { condition } = (isError(error) && unmetConditions.get(error)) || {};
  if (condition !== undefined) return (serviceOf(condition) ?? condition.kind).split(' ');
  const named = failedCommandOf(found)?.words.flatMap((word) => word.split(/[ .]/));
  return [...commands.waiting.map(({ service }) => service), ...(named ?? namesRead(swarm.world))];
}

/** Whether an error needs no diagnosis: a mistake in the user's code, or a command on a machine that is down. */
export function isWholeReason(error: unknown): boolean {
  if (error instanceof Rejection) return error.remedy !== undefined;
  const mistakes = ['TypeError', 'ReferenceError', 'SyntaxError', 'RangeError'];
  return error instanceof InvalidArgument || (isError(error) && mistakes.includes(error.name));
}

/** Docker's message, if the workload has failed because the managers did not accept a command. */
export function refusalOf(found: RunFailure): string | undefined {
  const error = found.checked?.run.failure?.cause;
  const message = error instanceof Rejection ? error.message : failedCommandOf(found)?.message;
  return message?.includes('rpc error: code = ') ? message : undefined;
}

function failedCommandOf({ checked, failure: { location } }: RunFailure): CommandError | undefined {
  // Compare only the ends, because the location of an assertion names its script without the folder.
  return location === undefined
    ? undefined
    : checked?.failed.findLast((each) => each.location?.endsWith(location));
}

/** The cause that a report names. `causeOfFailure` may return a cause that only arises without the repairs. */
export function causeInRun(found: RunFailure): Cause | undefined {
  const { checked, failure, outage } = found;
  if (outage?.length.withRepairs === undefined) return causeOfFailure(found);
  return outage.causeWithRepairs ?? checked?.causes.of(failure);
}
