// A fault schedule: which faults hit which machines, when, and for how long. It is plain data, and has two text
// forms: that of `swarmlab run --faults`, and `lab` lines for people to read.

import { registryHost } from '../../../simulation/cluster/shape.ts';
import { injectionLine, lasts, repairLine, type TargetedFault } from '../../../simulation/faults/inject.ts';
import {
  type FaultKind,
  faultKindRecords,
  faultKinds,
  isFaultName,
  kindOf,
  usualName,
} from '../../../simulation/faults/kinds.ts';
import { hour, second } from '../../../simulation/model/duration.ts';
import { isRaceName, races as raceTable } from '../../../simulation/model/races.ts';
import { ScenarioFailure } from '../../base/failure.ts';
import { timeText } from '../../base/time.ts';
import { duration, invalidChoice } from '../../base/validate.ts';
import { parseRace, type RaceSetting, raceLine } from '../races.ts';
import {
  parseRequestFault,
  parseRequestName,
  type RequestFault,
  type RequestPlace,
  requestFaultText,
  requestText,
} from './request-place.ts';

/** Times are in microseconds, counted from the moment at which faults begin. */
export interface ScheduledFault extends TargetedFault {
  readonly start: number;
  /** If set, the fault comes there, and `start` only records when that was. */
  readonly request?: RequestPlace;
  /** Absent if the fault is never repaired, or needs no repair. */
  readonly duration?: number;
}

/** Makes a manager the leader. It is no fault, and exposes no property. */
export interface LeaderChange {
  readonly manager: string;
  readonly start: number;
}

/** Chooses the side of a race. That is no fault either. */
export interface ScheduledRace extends RaceSetting {
  /** Default: from the start of the run, before the workload's first command. */
  readonly start?: number;
}

export interface FaultSchedule {
  readonly faults: readonly ScheduledFault[];
  readonly requestFaults?: readonly RequestFault[];
  readonly leaders?: readonly LeaderChange[];
  readonly races?: readonly ScheduledRace[];
  /** The run lasts at least until then. Default: until the last fault is over. */
  readonly until?: number;
}

export const emptySchedule: FaultSchedule = { faults: [] };

export function isEmptySchedule({ faults, requestFaults, leaders, races }: FaultSchedule): boolean {
  return [faults, requestFaults, leaders, races].every((list = []) => list.length === 0);
}

/** When a fault is repaired; its start if it never is. */
export function endOf({ start, duration = 0 }: ScheduledFault): number {
  return start + duration;
}

/** Such as `crash worker1,worker2 at 12s for 1m30s; wait until 3m`, or `none`. */
export function scheduleText(
  { faults, leaders = [], requestFaults = [], races = [], until }: FaultSchedule,
  nameOf: (kind: FaultKind) => string = String,
): string {
  const parts = faults.map(({ kind, targets, service, start, request, duration }) =>
    [
      nameOf(kind),
      ...(service === undefined ? [] : [service, ...(targets.length > 0 ? ['on'] : [])]),
      ...(kind === 'registry' || targets.length === 0 ? [] : [targets.join()]),
      request === undefined ? `at ${timeText(start)}` : `${request.when} ${requestText(request)}`,
      ...(duration === undefined ? [] : ['for', timeText(duration)]),
    ].join(' '),
  );
  for (const { manager, start } of leaders.toReversed()) {
    const position = faults.filter((fault) => fault.start < start).length;
    parts.splice(position, 0, `lead ${manager} at ${timeText(start)}`);
  }
  parts.push(...requestFaults.map(requestFaultText));
  parts.push(...races.map(raceText));
  if (until !== undefined) parts.push(`wait until ${timeText(until)}`);
  return parts.join('; ') || 'none';
}

export function raceText({ name, mode, start }: ScheduledRace): string {
  if (start === undefined) return `race ${name} ${mode}`;
  const setting = raceTable[name].hasShortForm && mode === 'always' ? name : `race ${name} ${mode}`;
  return `${setting} at ${timeText(start)}`;
}

/** The races of a schedule whose faults come `delay` microseconds later. */
export function delayedRaces({ races = [] }: FaultSchedule, delay: number): readonly ScheduledRace[] {
  return races.map((race) => (race.start === undefined ? race : { ...race, start: race.start + delay }));
}

/**
 * Reads the form of `scheduleText`. `at` may be left out.
 * @param what names the text in error messages
 * @throws ScenarioFailure if it is malformed
 */
export function parseSchedule(what: string, text: string): FaultSchedule {
  if (text.trim() === 'none') return emptySchedule;
  const parts = text
    .split(/[;\n]/)
    .map((part) =>
      part
        .trim()
        .replace(/\s*,\s*/g, ',')
        .replace(/\s+/g, ' '),
    )
    .filter((part) => part !== '');
  if (parts.length === 0)
    throw new ScenarioFailure(`${what} is empty: for a run without faults, give "none"`);
  const waits = parts.flatMap((part) => /^wait until (\S+)$/.exec(part)?.[1] ?? []);
  const leaders = parts.flatMap((part) => {
    const [, manager, start = '0s'] = leaderChange.exec(part) ?? [];
    return manager === undefined ? [] : { manager, start: parseTime(what, start) };
  });
  const races = parts.flatMap((part) => parseRacePart(what, part) ?? []);
  const requestFaults = [...new Set(parts)].flatMap((part) => parseRequestFault(part) ?? []);
  return {
    faults: parts
      .filter(
        (part) =>
          !/^wait until \S+$/.test(part) &&
          !leaderChange.test(part) &&
          parseRacePart(what, part) === undefined &&
          parseRequestFault(part) === undefined,
      )
      .map((part) => parseFault(what, part)),
    ...(requestFaults.length > 0 && { requestFaults }),
    ...(leaders.length > 0 && { leaders }),
    ...(races.length > 0 && { races }),
    ...(waits.length > 0 && { until: Math.max(...waits.map((time) => parseTime(what, time))) }),
  };
}

const leaderChange = /^lead (\S+)(?: at (\S+))?$/;

function parseRacePart(what: string, part: string): ScheduledRace | undefined {
  const [, word, time = ' at 0s'] = /^(\S+)( at .*)?$/.exec(part) ?? [];
  const text = isRaceName(word) && raceTable[word].hasShortForm ? `race ${word} always${time}` : part;
  const [, name, mode = '', start] = /^race (\S+)(?: (.+?))?(?: at (\S+))?$/.exec(text) ?? [];
  if (name === undefined) return undefined;
  return {
    ...parseRace(name, mode, `${what}: a race`),
    ...(start !== undefined && { start: parseTime(what, start) }),
  };
}

function parseFault(what: string, text: string): ScheduledFault {
  const [, name, targets, machines, start = '0s', when, place = '', length] =
    /^(\S+) (\S+)(?:(?<=^kill \S+) on (\S+))?(?: at (\S+)| (before|after) (.+?))?(?: for (\S+))?$/.exec(
      text.replace(/^registry(?: down| registry)?(?= |$)/, `registry ${registryHost}`),
    ) ?? [];
  const request = parseRequestName(place);
  if (name === undefined || targets === undefined || (when !== undefined && request === undefined)) {
    const examples = /\brequest/.test(text)
      ? '"crash leader after request 4 for 30s", "lose response to request 4", "kill program at request 4" or "conflict with request 4"'
      : '"crash worker1,worker2 at 10s for 2m"';
    throw new ScenarioFailure(`${what}: ${JSON.stringify(text)} is not a fault: write it like ${examples}`);
  }
  const kind = parseFaultKind(`${what}: the kind of a fault`, name);
  if (length !== undefined && !lasts(kind))
    throw new ScenarioFailure(
      `${what}: a ${kind} ${faultKindRecords[kind].isAway ? 'ends by itself' : 'is over at once'}: remove "for ${length}"`,
    );
  return {
    kind,
    ...(kind === 'kill'
      ? { targets: machines?.split(',') ?? [], service: targets }
      : { targets: targets.split(',') }),
    start: parseTime(what, start),
    ...(request && { request: { ...request, when: when === 'before' ? when : 'after' } }),
    ...(length !== undefined && { duration: parseTime(what, length) }),
  };
}

/** @throws ScenarioFailure unless the value is a name of a kind of fault */
export function parseFaultKind(what: string, name: unknown): FaultKind {
  if (typeof name === 'string' && isFaultName(name)) return kindOf(name);
  throw invalidChoice(what, faultKinds.map(usualName), name);
}

/** A day of faults would reach the time limit of a script. */
const maxTime = 12 * hour;

/** @throws ScenarioFailure unless the text is a duration that a fault may have */
export function parseTime(what: string, text: unknown): number {
  const time = duration(what, text);
  if (time >= 0 && time <= maxTime) return time;
  throw new ScenarioFailure(`${what}: a time must be from 0s to ${timeText(maxTime)}, not ${String(text)}`);
}

/** An injection or a repair, as a command line. */
export interface FaultLine {
  /** Microseconds since faults began. */
  readonly at: number;
  readonly line: string;
  /** How many requests a client had sent by then. Absent if none. */
  readonly requests?: number;
}

export function leadLine(manager: string): string {
  return `lab lead ${manager}`;
}

/** The schedule as command lines, with `sleep` between them. */
export function scheduleLines(
  { faults, leaders = [], races = [], until = 0 }: FaultSchedule,
  machines: readonly string[],
): readonly string[] {
  const isActive = (time: number) => (fault: ScheduledFault) =>
    fault.start <= time && (fault.duration === undefined || endOf(fault) > time);
  const steps = faults.flatMap((fault) => {
    const repair =
      fault.duration === undefined
        ? undefined
        : repairLine(fault, machines, faults.filter(isActive(endOf(fault))));
    return [
      { at: fault.start, line: injectionLine(fault, machines) },
      ...(repair === undefined ? [] : [{ at: endOf(fault), line: repair }]),
    ];
  });
  const changes = leaders.map(({ manager, start }) => ({ at: start, line: leadLine(manager) }));
  changes.push(...races.map((race) => ({ at: race.start ?? 0, line: raceLine(race) })));
  return stepLines(
    [...changes, ...steps].sort((one, other) => one.at - other.at),
    until,
  );
}

/** @param until the lines last at least until then */
export function stepLines(steps: readonly FaultLine[], until: number): readonly string[] {
  const sleep = (from = 0, to = 0): readonly string[] => (to > from ? [`sleep ${(to - from) / second}`] : []);
  return [
    ...steps.flatMap(({ at, line }, i) => [...sleep(steps[i - 1]?.at, at), line]),
    ...sleep(steps.at(-1)?.at, until),
  ];
}
