// The entry for a run that has failed: what is wrong, under which faults, why, and what to do.

import { formatTime } from '../../lab/base/time.ts';
import { listOf } from '../../lab/base/wording.ts';
import type { PropertyFailure } from '../../lab/properties/failure.ts';
import { requestFaultText, requestText } from '../../lab/session/faults/request-place.ts';
import { type FaultSchedule, type ScheduledFault, timeText } from '../../lab/session/faults/schedule.ts';
import { faultKindRecords } from '../../simulation/faults/kinds.ts';
import { type CheckedRun, workloadSucceeds } from '../run/check-test.ts';
import { stuckService } from '../run/diagnosis/diagnoses.ts';
import type { Diagnosis } from '../run/diagnosis/diagnosis.ts';
import type { CommandError } from '../run/workload.ts';
import { atMost, codeRow, type Entry, lastOf, listRows, type Row, row } from './brief.ts';
import { shortReplay } from './repeat.ts';

export interface RunFailure {
  readonly failure: PropertyFailure;
  /** Absent if the run cannot be repeated here. */
  readonly checked?: CheckedRun | undefined;
  /** The result of `findCulprit`. */
  readonly culprit?: CommandError | undefined;
}

const maxFaults = 4;
/** How many of a client's last requests, and of a program's last lines of output, an entry shows. */
const maxClientLines = 5;

/**
 * @param repeat the command or the option that repeats the run
 * @param observed the rows that say what failed
 */
export function failureEntry(
  found: RunFailure,
  repeat: string | undefined,
  observed: readonly Row[] = propertyRows(found.failure, found.checked),
): Entry {
  const { checked } = found;
  const diagnosis = diagnosisOf(found);
  const ending = codeRow('repeat', repeat && shortReplay(repeat));
  const circumstances =
    checked === undefined ? [] : [...faultRowsOf(checked, found.failure), ...clientRows(checked)];
  return {
    title: diagnosis.title,
    rows: [...observed, ...circumstances, ...causeRows(found, diagnosis), ...ending],
    shorter: [[...observed, ...ending], []],
  };
}

/** Equal for the failures that one change would remove. */
export function causeKey(found: RunFailure): string {
  const { key, title } = diagnosisOf(found);
  return found.culprit?.location ?? key ?? title;
}

export function propertyRows(failure: PropertyFailure, checked?: CheckedRun): readonly Row[] {
  if (checked?.diagnoses.explainsCount(failure))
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

function diagnosisOf({ failure, checked }: RunFailure): Diagnosis {
  const { property, verdict, location, ownMachine } = failure;
  if (verdict === 'not tested') return { title: `"${property}" was not tested.` };
  if (location === undefined)
    return checked?.diagnoses.of(failure) ?? { title: `"${property}" does not hold.` };
  const title = `${location} fails.`;
  if (ownMachine !== undefined)
    return {
      title,
      why: `Its commands go to ${ownMachine}, which the fault made unreachable.`,
      fix: `Retry the command, or send it to another manager. To keep faults away from that machine, add --spare ${ownMachine}.`,
    };
  if (property !== workloadSucceeds || checked?.run.session.faults.hasInjected !== true) {
    const stuck = checked && stuckService(checked.run.session);
    if (stuck === undefined) return { title };
    return { ...stuck, key: title, title: `${title} At the end of the run: ${stuck.title}` };
  }
  return {
    title,
    fix: 'Make it cope with the fault: check the result of each step, and wait or retry until that is right.',
  };
}

function causeRows({ failure, checked, culprit }: RunFailure, { why, fix }: Diagnosis): readonly Row[] {
  if (culprit !== undefined)
    return [
      ...commandRows('cause', 'this command failed under the fault, and the script went on', culprit),
      ...row('fix', 'Check its exit status, and retry it until it succeeds.'),
    ];
  const suspect = checked?.failed.find(({ words }) => words[0] !== 'lab');
  const rows = [...row('why', why), ...row('fix', fix)];
  if (suspect === undefined || failure.location !== undefined) return rows;
  return [...rows, ...commandRows('note', 'this command failed too, which may be related', suspect)];
}

function commandRows(label: string, text: string, { location, line, message }: CommandError): readonly Row[] {
  const heading = location === undefined ? `${text}:` : `${location}: ${text}:`;
  return [...codeRow(label, line, heading), ...row('', message)];
}

function faultRowsOf(
  { run: { session }, faults, diagnoses }: CheckedRun,
  failure: PropertyFailure,
): readonly Row[] {
  const scheduled = faultRows(session.faults.schedule, diagnoses.firstLeader);
  if (scheduled.length > 0 || failure.verdict === 'not tested') return scheduled;
  if (faults.total === 0) return row('fault', 'none was injected');
  // A workload that injects its own faults has no schedule.
  const own = session.story.filter(({ kind, at }) => kind === 'fault' && at <= failure.at);
  return listRows(
    'fault',
    lastOf(
      maxFaults,
      own.map(({ at, text }) => `${text} at ${formatTime(at)}`),
    ),
  );
}

/** @param leader the manager that led at the first fault */
export function faultRows({ faults, requestFaults = [] }: FaultSchedule, leader?: string): readonly Row[] {
  const texts = [
    ...faults.map((fault, i) => faultText(fault, i === 0 ? leader : undefined)),
    ...requestFaults.map(requestFaultText),
  ];
  return listRows('fault', atMost(maxFaults, texts));
}

function faultText(fault: ScheduledFault, leader: string | undefined): string {
  const { kind, targets, service, request, duration } = fault;
  const names = targets.map((name) => (name === leader ? `${name} (the leader)` : name));
  const parts = [faultKindRecords[kind].text(listOf(names), service)];
  if (kind === 'cut') parts.push('from the network');
  if (request !== undefined) parts.push(`${request.when} ${requestText(request)}`);
  if (duration !== undefined) parts.push(`for ${timeText(duration)}`);
  return parts.join(' ');
}

function clientRows({ run: { requests = [], output = [] } }: CheckedRun): readonly Row[] {
  return [
    ...listRows('requests', lastOf(maxClientLines, requests)),
    ...listRows('output', lastOf(maxClientLines, output)),
  ];
}
