// The outcome of one run, as plain data that other processes can send: a verdict for each property, and one
// for the workload (the user's script or scenario). Times are in microseconds of virtual time.

import { distinctBy } from '../../lab/base/groups.ts';
import type { Condition, Operator } from '../../lab/properties/conditions/condition.ts';
import type { FailedVerdict } from '../../lab/properties/failure.ts';
import type { Exposure, Obligation, PropertyCaveat, PropertyResult } from '../../lab/properties/result.ts';
import { type LostZone, zonesMember } from '../../lab/session/faults/zones.ts';
import type { MetRace } from '../../lab/session/races.ts';
import { isRecord } from '../../simulation/model/is-record.ts';
import type { ReportedCause } from '../run/cause.ts';
import type { CheckedRun } from '../run/check-test.ts';
import type { FaultCounts } from '../run/fault-counts.ts';
import type { WithNotSimulated } from '../run/not-simulated.ts';
import { ignoredBy, lostData } from './ignored.ts';
import { workloadCaveats } from './workload-caveats.ts';

export interface Failure extends ReportedCause {
  readonly verdict: FailedVerdict;
  readonly at: number;
  /** The script's own machine, if the workload failed while a fault made it unreachable. */
  readonly ownMachine?: string;
}

/** What a run says about a property, or about its workload. */
export type RunVerdict =
  /** `recovery` is the longest outage since the first fault; 0 if there was none. */
  | { readonly verdict: 'held'; readonly recovery: number }
  | Failure
  /** The run ended before the verdict. */
  | { readonly verdict: 'not judged'; readonly cause: string };

/** What a run has recorded about a property, besides the verdict. */
export interface Observation {
  readonly property: string;
  readonly operator: Operator;
  /** The parsed condition. Absent for one in TypeScript. A stored shard may lack it. */
  readonly condition?: Condition;
  /** The property's time limit. */
  readonly within: number;
  /** Only for a `success` condition: for how long all requests may fail before it is false. */
  readonly errorBudget?: number;
  /** Whether the condition was ever true. */
  readonly wasTrue: boolean;
  /** Whether a fault came while the property applied. */
  readonly sawFault: boolean;
  /** Whether a fault hit a machine that it depends on. Absent without faults. A stored shard may lack it. */
  readonly exposure?: Exposure;
  /** What must be tried before it counts as held. Absent without faults. A stored shard may lack it. */
  readonly obligations?: readonly Obligation[];
  /** The length of each ended outage. For `eventually`, the time to become true after the last repair. */
  readonly outages: readonly number[];
  /** What its verdict takes for granted, such as an ideal load balancer. */
  readonly assumes?: string;
  /** An outage has lasted through a reboot whose length is assumed. */
  readonly assumesBoot?: true;
  /** What the verdict of this property leaves out. Absent if nothing. */
  readonly caveats?: readonly PropertyCaveat[];
}

export type PropertyOutcome = Observation & RunVerdict;

export type SideTaken = Pick<MetRace, 'name' | 'subject' | 'isHarmful' | 'isIncidental'>;

export interface RunOutcome extends WithNotSimulated {
  /** The name of the run, such as its seed. */
  readonly run: string;
  /** The name of its scenario, in a sweep that may have several. */
  readonly scenario?: string;
  readonly properties: readonly PropertyOutcome[];
  /** The workload's own end: its exit code and its assertions. */
  readonly workload: RunVerdict;
  /**
   * The faults that hit the run, as `swarmlab run --faults` takes them. Absent if the run's name already
   * lists them, or if the workload brings its own faults.
   */
  readonly schedule?: string;
  /** Only for a run that failed: the zones that its faults hit. Absent if none. */
  readonly zones?: readonly LostZone[];
  /** Set if the user has given no option for its random faults. */
  readonly hasDefaultFaults?: true;
  /** For each kind of fault that the user listed, whether the run had one. Absent for the default kinds. */
  readonly listedKinds?: Readonly<Record<string, boolean>>;
  /** How many faults of each kind took effect. Absent if they were not recorded. */
  readonly faults?: FaultCounts;
  /** The commands that failed without stopping the workload, by their lines. Absent if none did. */
  readonly failedCommands?: readonly string[];
  /** The machine that ran the workload's commands, if its loss ended them without failing the run. */
  readonly lostOwnMachine?: string;
  /** What the checks of its workload leave out. Absent if nothing. */
  readonly workloadCaveats?: readonly PropertyCaveat[];
  /** For each service asserted on after `lab faults begin`, whether a fault had hit it. Absent if none. */
  readonly asserted?: Readonly<Record<string, boolean>>;
  /** Set for a replay of a saved failing run that passed, but whose faults now miss its property. */
  readonly isStale?: true;
  /** With `isStale`: the selectors of the saved faults that match no machine any more. Absent if none. */
  readonly unmatched?: readonly string[];
  /** Set if the workload stalled until a lost machine returned: how long it took, and its usual time. */
  readonly waitedForRepair?: CheckedRun['waitedForRepair'];
  /** The sides of races that the run and its repeats have taken. Absent if they met none. */
  readonly races?: readonly SideTaken[];
  /** The run does not count, because it needed a file that was not sent to the process that ran it. */
  readonly lackedFiles?: true;
}

export const held: RunVerdict = { verdict: 'held', recovery: 0 };

export function isFailure(verdict: RunVerdict): verdict is Failure {
  return verdict.verdict === 'violated' || verdict.verdict === 'not tested';
}

export function hasFailed({ properties, workload }: RunOutcome): boolean {
  return isFailure(workload) || properties.some(isFailure);
}

export function outcomeOf(name: string, checked: CheckedRun): RunOutcome {
  const { run, faults, failed: commandFailures, broken, waitedForRepair, repeats = [] } = checked;
  const { lostOwnMachine } = run;
  // A script whose own machine was lost has stopped early, so its caveats and failed commands mean nothing.
  const hasPassedWhole = broken === undefined && lostOwnMachine === undefined;
  const caveats = lostOwnMachine === undefined ? workloadCaveats(run) : [];
  const commands = [
    ...new Set([...commandFailures.map(({ location, line }) => location ?? line), ...run.failedLines]),
  ];
  return {
    run: name,
    faults,
    properties: withSlowestRecovery(propertyOutcomes(checked), repeats.flatMap(propertyOutcomes)),
    workload: workloadVerdict(checked),
    ...(lostOwnMachine !== undefined && { lostOwnMachine }),
    ...(hasPassedWhole && commands.length > 0 && { failedCommands: commands }),
    ...(caveats.length > 0 && { workloadCaveats: caveats }),
    ...assertedIn(checked),
    ...(broken && zonesMember(run.session.faults.zones)),
    ...(waitedForRepair && { waitedForRepair }),
    ...sidesMember([checked, ...repeats].flatMap((each) => each.run.session.metRaces)),
    ...run.session.notSimulated.member,
  };
}

export function sidesMember(met: readonly SideTaken[]): Pick<RunOutcome, 'races'> {
  const sides = met.map(({ name, subject, isHarmful, isIncidental }) => ({
    name,
    subject,
    isHarmful,
    ...(isIncidental && { isIncidental }),
  }));
  const races = distinctBy(sides, (side) => JSON.stringify(side));
  return races.length === 0 ? {} : { races };
}

/** A near miss on the harmful side of a race counts as a near miss of the run. */
function withSlowestRecovery(
  own: readonly PropertyOutcome[],
  ofRepeats: readonly PropertyOutcome[],
): readonly PropertyOutcome[] {
  return own.map((outcome) => {
    const times = ofRepeats.flatMap((each) =>
      each.property === outcome.property && each.verdict === 'held' ? each.recovery : [],
    );
    return outcome.verdict === 'held'
      ? { ...outcome, recovery: Math.max(outcome.recovery, ...times) }
      : outcome;
  });
}

function assertedIn({ run }: CheckedRun): Pick<RunOutcome, 'asserted'> {
  const { faults, properties } = run.session;
  const { exposed } = properties.assertions.state;
  if (exposed.size === 0 || !faults.hasInjected || faults.uncheckedFaults !== undefined) return {};
  return { asserted: Object.fromEntries(exposed) };
}

function workloadVerdict({ workloadFailure, run }: CheckedRun): RunVerdict {
  if (workloadFailure === undefined)
    return run.wasCutShort ? { verdict: 'not judged', cause: 'a violation ended the run first' } : held;
  const { verdict = 'violated', at, found: cause, ownMachine } = workloadFailure;
  return { verdict, at, cause, ...(ownMachine !== undefined && { ownMachine }) };
}

/** If a property was stated several times, its exposure is the first in this list that any of the statements had. */
const exposuresByPriority: readonly Exposure[] = ['exposed', 'missed', 'out of reach'];

interface EndedRun extends Pick<CheckedRun, 'broken' | 'causeOf'> {
  readonly run: Pick<CheckedRun['run'], 'session'>;
}

/** Returns one outcome for each property, even if the workload stated the property several times. */
export function propertyOutcomes(checked: EndedRun): readonly PropertyOutcome[] {
  const { results } = checked.run.session.properties;
  const firsts = results.filter(({ text }, i) => results.findIndex((other) => other.text === text) === i);
  const lost = firsts.length === 0 ? [] : lostData(checked.run.session);
  return firsts.map((first) => propertyOutcome(first, checked, lost));
}

function propertyOutcome(
  { text, operator, condition, within, errorBudget }: PropertyResult,
  checked: EndedRun,
  lost: readonly PropertyCaveat[],
): PropertyOutcome {
  const results = checked.run.session.properties.results.filter((each) => each.text === text);
  const exposure = exposuresByPriority.find((one) => results.some((each) => each.exposure === one));
  const assumes = results.find((each) => each.assumes !== undefined)?.assumes;
  const caveats = results.flatMap((each) => [
    ...(each.caveats ?? []),
    ...lost,
    ...ignoredBy(each, checked.run.session),
  ]);
  return {
    property: text,
    operator,
    ...(condition && { condition }),
    within,
    ...(errorBudget !== undefined && { errorBudget }),
    wasTrue: results.some(({ wasTrue }) => wasTrue),
    sawFault: exposure !== undefined,
    ...(exposure !== undefined && {
      exposure,
      obligations: results.flatMap((each) => each.obligations ?? []),
    }),
    outages: outagesAfter(0, results),
    ...(assumes !== undefined && { assumes }),
    ...(results.some(({ assumesBoot }) => assumesBoot) && { assumesBoot: true }),
    ...(caveats.length > 0 && { caveats }),
    ...propertyVerdict(text, results, checked),
  };
}

function propertyVerdict(text: string, results: readonly PropertyResult[], checked: EndedRun): RunVerdict {
  const { properties, faults } = checked.run.session;
  const failure = properties.failures.find(({ property }) => property === text);
  if (failure !== undefined)
    return { verdict: failure.verdict ?? 'violated', at: failure.at, ...checked.causeOf(failure) };
  if (!results.every(({ isJudged }) => isJudged))
    return { verdict: 'not judged', cause: `the run ended first: ${checked.broken?.found}` };
  const faultAt = (faults.beganAt ?? 0) + (faults.schedule.faults[0]?.start ?? Number.POSITIVE_INFINITY);
  return { verdict: 'held', recovery: Math.max(0, ...outagesAfter(faultAt, results)) };
}

/** The lengths of the outages that ended after a time. */
function outagesAfter(time: number, results: readonly PropertyResult[]): readonly number[] {
  return results
    .flatMap(({ outages }) => outages)
    .flatMap(({ from, to = from }) => (to > from && to > time ? to - from : []));
}

/** Checks the outcome that another process has sent. */
export function isOutcome(data: unknown): data is RunOutcome {
  if (!isRecord(data) || typeof data.run !== 'string' || !Array.isArray(data.properties)) return false;
  return [data.workload, ...data.properties].every(isRunVerdict);
}

function isRunVerdict(data: unknown): boolean {
  if (!isRecord(data)) return false;
  if (data.verdict === 'held') return typeof data.recovery === 'number';
  return (
    ['violated', 'not tested', 'not judged'].includes(String(data.verdict)) && typeof data.cause === 'string'
  );
}
