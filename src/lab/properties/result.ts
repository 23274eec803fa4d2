// What was observed of a property during a run, as plain data. Campaigns sum these up.

import { formatDuration, millisecond, second } from '../../simulation/model/duration.ts';
import type { Outage } from '../observe/outages/recorder.ts';
import type { Condition, Operator } from './conditions/condition.ts';

/**
 * `exposed`: a fault hit a machine that the property depends on. `missed`: faults hit only other machines.
 * `out of reach`: it depends on none of the machines that faults may hit.
 */
export type Exposure = 'exposed' | 'missed' | 'out of reach';

/**
 * Something that must be tried (obligation-table.ts). Without `kind`, `zone` and `restarts`, one of its machines has to
 * be off for longer than the allowance, while the property depends on it.
 */
export interface Obligation {
  /**
   * `together`: all its machines are off at once. `isolation`: a machine is cut off while the service runs there.
   * `update`: the service has a start-first update. `attempts`: its tasks fail until Swarm gives them up.
   * `move`: a task goes to one of its machines, which differ from the others in a way that the scheduler does not see.
   */
  readonly kind?: 'together' | 'isolation' | 'update' | 'attempts' | 'move';
  /** The service that runs there. Absent if the property depends on the machine itself. */
  readonly service?: string;
  /** Machines that Swarm cannot tell apart. Empty if it is about the service, wherever that runs. */
  readonly machines: readonly string[];
  /** They are one of one or two managers, which default faults spare. */
  readonly costsQuorum: boolean;
  /** Set if the machines are a zone or rack, and have to be off together: its label, such as `zone=a`. */
  readonly zone?: string;
  /** Set if it is met by orderly restarts of an engine instead: how many there have been. */
  restarts?: number;
  /** How many faults it takes, if it takes several. */
  readonly needed?: number;
  isMet: boolean;
  /** Set once its machines were lost at a time when the service had no task on any of them. */
  wasVacant?: true;
  /** Set while it was met only in updates of its service, which replace a lost task whatever the restart policy. */
  isMetInUpdate?: true;
}

export type ObligationKind = NonNullable<Obligation['kind']> | 'loss' | 'zone' | 'engine restart';

export function kindOfObligation({ kind, zone, restarts }: Obligation): ObligationKind {
  if (zone !== undefined) return 'zone';
  if (restarts !== undefined) return 'engine restart';
  return kind ?? 'loss';
}

/** A task that is restarted only on failure comes through about one engine restart of five, by chance (R-N24). */
export const restartsNeeded = 4;

/** Whether a further fault would show more. */
export function needsFault({ isMet, isMetInUpdate }: Obligation): boolean {
  return !isMet || isMetInUpdate === true;
}

/** What tells it from the other obligations of its property. */
export function obligationKey(obligation: Obligation): string {
  const { service, machines, zone } = obligation;
  return JSON.stringify([kindOfObligation(obligation), service, machines, zone]);
}

/** Something that a verdict leaves out. If the property holds, every report has it as a caveat. */
export interface PropertyCaveat {
  /** Users write it under `accept:`, so it never changes. */
  readonly id: string;
  /** Default: the property. */
  readonly subject?: string;
  /** One sentence without a full stop. */
  readonly text: string;
  readonly remedy: string;
  /** The time that the text gives, in microseconds. Of several runs, a report shows only the longest. */
  readonly duration?: number;
  /** The run has not tested what it states. A test fails if all of its runs say so. */
  readonly fails?: boolean;
}

export function addCaveat(result: PropertyResult, caveat: PropertyCaveat): void {
  result.caveats ??= [];
  if (result.caveats.every(({ text }) => text !== caveat.text)) result.caveats.push(caveat);
}

/** For an assertion or a property that has held because its condition was true only in part. */
export function partlyTrueCaveat(text: string, part: string): PropertyCaveat {
  return {
    id: 'partly-true',
    subject: text,
    text: `${JSON.stringify(text)} held although ${part}`,
    remedy: 'its condition is true only if that goes for all of them, so check each one',
  };
}

/** Call it when the world is replaced. @param outage the latest one in the old world */
export function noteOpenOutage(result: PropertyResult, outage: Outage | undefined): void {
  if (!limitsOutages(result) || outage === undefined || outage.to !== undefined) return;
  addCaveat(result, {
    id: 'ended-early',
    text: `the world was replaced during an outage of ${JSON.stringify(result.text)}`,
    remedy: 'first wait until the outage is over',
  });
}

export interface PropertyResult {
  /** As the user wrote it. */
  readonly text: string;
  readonly operator: Operator;
  /** Absent for a condition in TypeScript. */
  readonly condition?: Condition;
  /** The given or default limit, in microseconds. */
  readonly within: number;
  /** The limit of an outage that has lasted for `within`, if nothing but time then keeps it from ending. */
  readonly extendsTo?: number;
  /** Only for `success`: for how long all requests may fail before its condition is false, in microseconds. */
  readonly errorBudget?: number;
  readonly service?: string;
  /** Whether the condition was ever true. */
  wasTrue: boolean;
  /** Only in a measurement that began before its subject existed: the microseconds until it was first true. */
  firstTrueAfter?: number;
  /** Set once it has been followed to its end. A run that stops at another property leaves it without a verdict. */
  isJudged?: true;
  /** Absent if no fault has come while the property applied. */
  exposure?: Exposure;
  /** From what it depended on at each fault. Absent if none came. */
  obligations?: Obligation[];
  caveats?: PropertyCaveat[];
  /** What its verdict takes for granted. */
  assumes?: string;
  /** An outage has lasted through a reboot whose length is assumed. */
  assumesBoot?: true;
  /**
   * Oldest first. `always`: when the condition was false after it had been true. `never`: when it was true.
   * `eventually`: from the final repair until it was true for good. `sometimes`: none.
   */
  readonly outages: Outage[];
}

const maxOutages = 100;

/** If the list is full, it drops the shortest outage. A measurement keeps all, for their sum. */
export function makeRoomForOutage({ outages, within }: PropertyResult): void {
  if (outages.length < maxOutages || !Number.isFinite(within)) return;
  const lengths = outages.map(({ from, to = Number.POSITIVE_INFINITY }) => to - from);
  outages.splice(lengths.indexOf(Math.min(...lengths)), 1);
}

/** Whether `within` limits each outage during the run, as opposed to the time to settle after it. */
export function limitsOutages({ operator }: Pick<PropertyResult, 'operator'>): boolean {
  return operator === 'always' || operator === 'never';
}

/** About as long as Swarm takes to notice a lost machine and to replace its tasks. */
export const reactionTime = 30 * second;

/** For how long a property may survive a loss that Swarm does not make good, in microseconds. */
export function allowanceOf(result: Pick<PropertyResult, 'operator' | 'within' | 'errorBudget'>): number {
  const { within, errorBudget = 0 } = result;
  return Math.max(reactionTime, limitsOutages(result) ? within + errorBudget : 0);
}

/** For an `always` property whose allowance for a start has covered `duration` microseconds after that start. */
export function falseAtStartCaveat(text: string, duration: number): PropertyCaveat {
  const time = formatRoundedUp(duration);
  return {
    id: 'false-at-start',
    text: `${JSON.stringify(text)} was false for ${time} after its services had converged, and counted only from when it was first true`,
    remedy: 'to check it from the start, use lab.invariant; otherwise state it once it is true',
    duration,
  };
}

/** Formats microseconds as whole seconds, or as milliseconds below one second. */
export function formatRoundedUp(duration: number): string {
  const unit = duration < second ? millisecond : second;
  return formatDuration(Math.ceil(duration / unit) * unit);
}
