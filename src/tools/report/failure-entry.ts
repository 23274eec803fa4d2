// Builds the report entry for a failed run: what failed, under which faults, why, and how to fix and repeat
// it.

import { Rejection } from '../../lab/base/failure.ts';
import { formatTime, timeText } from '../../lab/base/time.ts';
import { listOf } from '../../lab/base/wording.ts';
import { english } from '../../lab/explain/catalogue/english.ts';
import { msg, render } from '../../lab/explain/catalogue/message.ts';
import { causeText } from '../../lab/explain/cause-text.ts';
import type { Cause } from '../../lab/observe/cause/cause.ts';
import { causeKeyOf } from '../../lab/observe/cause/outage-causes.ts';
import { withPastLoss } from '../../lab/observe/cause/outages.ts';
import { knownMembers, votesOf } from '../../lab/observe/cause/votes.ts';
import { serviceNames } from '../../lab/observe/views.ts';
import type { PropertyFailure } from '../../lab/properties/failure.ts';
import { requestFaultText, requestText } from '../../lab/session/faults/request-place.ts';
import type { FaultSchedule, ScheduledFault } from '../../lab/session/faults/schedule.ts';
import { type LostZone, splitTargets } from '../../lab/session/faults/zones.ts';
import { harmText } from '../../lab/session/races.ts';
import { faultKindRecords } from '../../simulation/faults/kinds.ts';
import { faultText as injectedText } from '../../simulation/faults/records.ts';
import { noLeader } from '../../simulation/model/calls.ts';
import { second } from '../../simulation/model/duration.ts';
import type { Fault } from '../../simulation/sim/fault.ts';
import {
  causeInRun,
  isWholeReason,
  type RunFailure,
  refusalOf,
  subjectWords,
} from '../diagnosis/diagnose.ts';
import { needlessFaults, type TimedFault } from '../diagnosis/needless-faults.ts';
import { isSameCause } from '../diagnosis/outage.ts';
import { lastingRaces } from '../diagnosis/races.ts';
import { type CheckedRun, workloadSucceeds } from '../run/check-test.ts';
import type { CommandError } from '../run/workload.ts';
import { hiddenPhaseText, oddsRows, outageRows } from './outage-rows.ts';
import { placementTexts, vacancyText } from './placements.ts';
import { repeatRow, shortReplay } from './repeat.ts';
import { atMost, codeRow, type Entry, lastOf, listRows, type Row, row } from './report.ts';

/** Each text consists of whole sentences. */
interface Diagnosis {
  readonly title: string;
  readonly why?: string | undefined;
  readonly isUnknown?: true;
  /** Equal for failures with the same cause. Default: the title. */
  readonly key?: string;
}

const maxFaults = 4;
const noFaultNeeded = 'none is needed for this failure';
/** How many of a client's last requests, and of a program's last lines of output, an entry shows. */
const maxClientLines = 5;

/**
 * @param repeat the command or the option that repeats the run
 * @param observed the rows that say what failed
 */
export function failureEntry(
  found: RunFailure,
  repeat: string | undefined,
  observed: readonly Row[] = propertyRows(found),
): Entry {
  const { checked } = found;
  const diagnosis = diagnosisOf(found);
  const errors = [...(found.stepErrors ?? []), ...(checked?.causes.errors ?? [])];
  const ending = [
    ...listRows('note', errors),
    ...codeRow('timeline', found.page),
    ...repeatRow(repeat && shortReplay(repeat)),
  ];
  const odds = oddsRows(found);
  return {
    title: diagnosis.title,
    rows: [...openingRows(found, observed), ...odds, ...causeRows(found, diagnosis), ...ending],
    shorter: [[...observed, ...outageRows(found), ...odds, ...ending], []],
  };
}

/** The beginning of `failureEntry`, which needs neither the odds nor a fix. */
export function openingEntry(found: RunFailure, observed: readonly Row[] = propertyRows(found)): Entry {
  return { title: diagnosisOf(found).title, rows: openingRows(found, observed) };
}

function openingRows(found: RunFailure, observed: readonly Row[]): readonly Row[] {
  const { checked } = found;
  if (checked === undefined) return [...observed, ...outageRows(found)];
  return [
    ...observed,
    ...faultRowsOf(checked, found),
    ...listRows('race', (found.races ?? []).map(harmText)),
    ...clientRows(checked),
    ...outageRows(found),
  ];
}

/** Returns a key that is equal for failures that the same change would fix. */
export function causeKey(found: RunFailure): string {
  const { key, title } = diagnosisOf(found);
  const races = lastingRaces(found.races).map(({ name }) => name);
  return [found.culprit?.location ?? key ?? title, ...races].join(' ');
}

/** The cause that the title of the entry names. Undefined if the title names only what has failed. */
export function titleCause(found: RunFailure): Cause | undefined {
  const { location, verdict, ownMachine } = found.failure;
  if (location !== undefined || ownMachine !== undefined || verdict === 'not tested') return undefined;
  const cause = causeInRun(found);
  return cause === undefined || cause.kind === 'unknown' ? undefined : atViolation(cause, found);
}

/** Whether the state of the swarm says why a command or an assertion has failed. */
export function hasReason(found: RunFailure): boolean {
  return diagnosisOf(found).why !== undefined;
}

export function propertyRows(found: RunFailure): readonly Row[] {
  const { failure, checked } = found;
  const { condition } =
    checked?.run.session.properties.results.find(({ text }) => text === failure.property) ?? {};
  // The title already says how many containers run, so the row omits that.
  if (condition?.kind === 'running' && !failure.never && causeInRun(found)?.kind === 'shortfall')
    return row('property', `${failure.property}: violated at ${formatTime(failure.at)}`);
  if (failure.property === workloadSucceeds) return listRows('error', failure.found.split('\n'));
  return listRows('property', failureLine(failure).split('\n'));
}

/** Such as `web.running >= 3: violated at 00:11.172: 2 of web run`. */
export function failureLine({ property, invariant, verdict, at, found }: PropertyFailure): string {
  const name = invariant === undefined ? property : `${property} (${invariant})`;
  const result = verdict === 'not tested' ? verdict : `violated at ${formatTime(at)}`;
  return `${name}: ${result}: ${found}`;
}

function diagnosisOf(found: RunFailure): Diagnosis {
  const { failure, checked } = found;
  const { property, verdict, location, ownMachine } = failure;
  if (verdict === 'not tested') return { title: `"${property}" was not tested.` };
  const title = location === undefined ? `"${property}" does not hold.` : `${location} fails.`;
  if (ownMachine !== undefined)
    return { title, why: `Its commands go to ${ownMachine}, which the fault made unreachable.` };
  const cause = causeInRun(found);
  if (checked === undefined) return { title };
  if (cause === undefined && location !== undefined && refusalOf(found)?.includes(noLeader))
    return { title, why: minorityText(checked) };
  if (cause === undefined || cause.kind === 'unknown') return { title, isUnknown: true };
  return checked.causes.attempt(() => diagnosisOfCause(cause, title, found)) ?? { title };
}

/** Why a manager has no leader, although the swarm has a quorum. */
function minorityText({ run: { session, failure } }: CheckedRun): string | undefined {
  const { absent } = votesOf(session.swarm, knownMembers(session.swarm));
  const hosts = absent.flatMap(({ host, why }) => (why === 'cut off' || why === 'firewalled' ? host : []));
  if (hosts.length === 0) return undefined;
  const hint = failure?.cause instanceof Rejection ? ' To expect that refusal, use lab.rejection.' : '';
  return `${listOf(hosts)} cannot reach a majority of the managers, and so cannot pass a command to the leader.${hint}`;
}

function diagnosisOfCause(cause: Cause, title: string, found: RunFailure): Diagnosis {
  const { failure, outage } = found;
  const { line, details } = causeText(atViolation(cause, found), outage !== undefined);
  if (failure.location !== undefined)
    return { title, why: render(msg('sentences', [line, ...details]), english) };
  return {
    title: render(line, english),
    why: render(msg('sentences', details), english),
    key: causeKeyOf(outage?.cause ?? cause),
  };
}

/** Updates a cause with the facts at the time of the violation, so that its present tense is true at that time. */
function atViolation(cause: Cause, { checked, failure }: RunFailure): Cause {
  const then = checked?.causes.of(failure);
  const noRollback = then && 'service' in then ? then.noRollback : undefined;
  const known = 'service' in cause && noRollback ? { ...cause, noRollback } : cause;
  const swarm = checked?.run.session.swarm;
  return swarm && swarm.world.now - failure.at < second ? withPastLoss(swarm, known) : known;
}

/** Says that the cause is not known, and shows the tasks of the services that the property is about. */
function unknownTexts(found: RunFailure): readonly string[] {
  const { checked, failure, outage } = found;
  if (checked === undefined) return [];
  const { swarm } = checked.run.session;
  const services = failure.location === undefined ? servicesOf(checked, found) : [];
  const texts = checked.causes.attempt(() =>
    placementTexts(swarm.world, services, outage?.from ?? failure.at, failure.at),
  );
  if (!texts?.length) return [];
  const vacancy = checked.causes.attempt(() => vacancyText(swarm, services));
  return [vacancy ?? (found.explanation === undefined ? 'No cause is known.' : []), texts].flat();
}

/** The services that a failure is about. */
function servicesOf({ run }: CheckedRun, found: RunFailure): readonly string[] {
  const cause = causeInRun(found);
  const names = [cause && 'service' in cause && cause.service.spec.name, ...subjectWords(found)];
  return serviceNames(run.session.swarm).filter((name) => names.includes(name));
}

/** Says what keeps the outage going without the repairs, if that differs from the cause in the reported run. */
function unrepairedText({ outage }: RunFailure): string | undefined {
  const { cause, causeWithRepairs, length } = outage ?? {};
  if (!cause || !causeWithRepairs || length?.isOver || isSameCause(cause, causeWithRepairs)) return undefined;
  const { clause, details } = causeText(cause);
  return `Without a repair, ${render(msg('sentences', [msg('sentence', clause), ...details.slice(0, 1)]), english)}`;
}

/** The obstacles that would each keep the outage going after a repair of its cause. */
function furtherTexts({ outage }: RunFailure, shownText: string): readonly string[] {
  const lines = (outage?.furtherCauses ?? []).map((cause) => {
    const root = 'service' in cause ? cause.root?.cause : undefined;
    return render(causeText(root ?? cause).line, english);
  });
  return [...new Set(lines)].flatMap((line) =>
    shownText.includes(line) ? [] : `There is a further obstacle. ${line}`,
  );
}

function causeRows(found: RunFailure, { title, why, isUnknown }: Diagnosis): readonly Row[] {
  const { failure, checked, outage, culprit, explanation, fix, advice, noFix, note } = found;
  if (culprit !== undefined)
    return [
      ...commandRows('cause', 'this command failed under the fault, and the script went on', culprit),
      ...row('advice', 'Check its exit status, and retry it until it succeeds.'),
    ];
  const afterRepair = outage?.causeAfterRepair;
  const suspect = checked?.failed.find(({ words }) => words[0] !== 'lab');
  const rows = [
    ...listRows(
      'why',
      [
        why,
        explanation && !`${title} ${why}`.includes(explanation) && explanation,
        found.commands?.join(' '),
        ...(isUnknown ? unknownTexts(found) : []),
        unrepairedText(found),
        outage && hiddenPhaseText(outage),
        // An election that only follows a repair is no cause.
        outage?.length.isOver && outage.election,
        ...furtherTexts(found, `${title} ${why}`),
        afterRepair && `After a repair, ${render(causeText(afterRepair).clause, english)}.`,
      ].flatMap((each) => each || []),
    ),
    ...row('fix', fix),
    ...row('advice', advice),
    ...row('no fix', noFix),
    ...row('note', note),
  ];
  if (suspect === undefined || failure.location !== undefined) return rows;
  return [...rows, ...commandRows('note', 'this command failed too, which may be related', suspect)];
}

function commandRows(label: string, text: string, { location, line, message }: CommandError): readonly Row[] {
  const heading = location === undefined ? `${text}:` : `${location}: ${text}:`;
  return [...codeRow(label, line, heading), ...row('', message)];
}

function faultRowsOf(checked: CheckedRun, found: RunFailure): readonly Row[] {
  const { run, faults, hits } = checked;
  const [{ session }, { failure }] = [run, found];
  const { schedule, zones } = session.faults;
  const { faults: needed = schedule.faults } = found;
  const leader = needed[0] === schedule.faults[0] ? hits.firstLeader : undefined;
  const scheduled = faultRows({ ...schedule, faults: needed }, zones, leader);
  if (scheduled.length > 0 || failure.verdict === 'not tested') return scheduled;
  if (schedule.faults.length > 0) return row('fault', noFaultNeeded);
  if (failure.location !== undefined && isWholeReason(run.failure?.cause)) return [];
  if (faults.total === 0) return row('fault', 'none was injected');
  // A workload that injects its own faults has no schedule. For a failed command, list them only if a cause is known.
  if (failure.location !== undefined && !hasReason(found)) return [];
  const own = session.story.filter(({ kind, at }) => kind === 'fault' && at <= failure.at);
  const dropped = needlessFaultsOf(checked, found)
    .filter(({ fault }) => !isAwaited(fault, found))
    .map(({ at, fault }) => own.find((line) => line.at >= at && line.text === injectedText(fault)));
  const lines = own
    .filter((line) => !dropped.includes(line))
    .map(({ at, text }) => `${text} at ${formatTime(at)}`);
  if (lines.length === 0 && own.length > 0) return row('fault', noFaultNeeded);
  return listRows('fault', lastOf(maxFaults, lines));
}

/** The opening of an entry is printed early. The whole entry must agree with it, although the budget has shrunk since. */
const needlessByFailure = new WeakMap<PropertyFailure, readonly TimedFault[]>();

function needlessFaultsOf(checked: CheckedRun, found: RunFailure): readonly TimedFault[] {
  const { failure } = found;
  const [cause, { world }] = [causeInRun(found), checked.run.session.swarm];
  if (cause === undefined) return [];
  const needless =
    needlessByFailure.get(failure) ??
    checked.causes.attempt(() => needlessFaults(world, failure.at, cause, servicesOf(checked, found))) ??
    [];
  needlessByFailure.set(failure, needless);
  return needless;
}

/** Whether the end of the outage waits for the repair of a fault, which may show no effect at the violation. */
function isAwaited(fault: Fault, { outage }: RunFailure): boolean {
  const { machines = [], seconds } = outage?.length.repair ?? {};
  if (seconds === undefined || !outage?.furtherCauses?.length) return false;
  return machines.length === 0 || !('host' in fault) || machines.includes(fault.host);
}

/** @param leader the manager that led at the first fault */
export function faultRows(
  { faults, requestFaults = [] }: FaultSchedule,
  zones: readonly LostZone[] = [],
  leader?: string,
): readonly Row[] {
  const texts = [
    ...faults.map((fault, i) => faultText(fault, zones, i === 0 ? leader : undefined)),
    ...requestFaults.map(requestFaultText),
  ];
  return listRows('fault', atMost(maxFaults, texts));
}

/** Such as `crash of worker1 for 1m`, or `crash of zone=a for 1m: worker1, worker2`. */
function faultText(fault: ScheduledFault, lost: readonly LostZone[], leader: string | undefined): string {
  const { kind, service, request, duration } = fault;
  const { zones, others } = splitTargets(fault, lost);
  const nameOf = (machine: string): string => (machine === leader ? `${machine} (the leader)` : machine);
  const names = [
    ...zones.map(({ label, isPart }) => (isPart ? `part of ${label}` : label)),
    ...others.map(nameOf),
  ];
  const parts = [faultKindRecords[kind].text(listOf(names), service)];
  if (kind === 'cut') parts.push('from the network');
  if (request !== undefined) parts.push(`${request.when} ${requestText(request)}`);
  if (duration !== undefined) parts.push(`for ${timeText(duration)}`);
  const members = zones.map(({ label, machines }) => {
    const list = machines.map(nameOf).join(', ');
    return names.length === 1 ? list : `${label} has ${list}`;
  });
  return parts.join(' ') + (members.length === 0 ? '' : `: ${members.join('; ')}`);
}

function clientRows({ run: { requests = [], output = [] } }: CheckedRun): readonly Row[] {
  return [
    ...listRows('requests', lastOf(maxClientLines, requests)),
    ...listRows('output', lastOf(maxClientLines, output)),
  ];
}
