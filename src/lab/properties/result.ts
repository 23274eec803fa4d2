// The result of one property in one run, as plain data: its outages, its caveats, and the faults that it still needs.

import { formatDuration, millisecond, second } from '../../simulation/model/duration.ts';
import type { Outage } from '../observe/outages/recorder.ts';
import type { Condition, Operator } from './conditions/condition.ts';

/**
 * `exposed`: a fault hit a machine that the property depends on. `missed`: faults hit only other machines.
 * `out of reach`: it depends on none of the machines that faults may hit.
 */
export type Exposure = 'exposed' | 'missed' | 'out of reach';

/**
 * A fault that must be tried before a property counts as tested (obligation-table.ts). Without `kind`, `zone` and
 * `restarts`, one of `machines` must be off for longer than `allowanceOf` while the property depends on it.
 */
export interface Obligation {
  /**
   * `together`: all its machines are off at once. `isolation`: a machine is cut off while the service runs there.
   * `update`: the service has a start-first update. `attempts`: its tasks fail until Swarm stops restarting them.
   * `move`: a task goes to one of its machines, which differ from the others in a way that the scheduler does not see.
   */
  readonly kind?: 'together' | 'isolation' | 'update' | 'attempts' | 'move';
  /** The service that runs on the machines. Absent if the property depends on the machines themselves. */
  readonly service?: string;
  /** Machines that Swarm cannot tell apart. Empty if the obligation concerns the service, wherever it runs. */
  readonly machines: readonly string[];
  /** True for managers of a swarm with only one or two. Losing one costs the quorum, so default faults spare them. */
  readonly costsQuorum: boolean;
  /** The label of the zone or rack, such as `zone=a`, if all of its machines have to be off together. */
  readonly zone?: string;
  /** The number of orderly engine restarts so far, if the obligation asks for those instead of a loss. */
  restarts?: number;
  /** The number of faults that the obligation needs, if it needs several. */
  readonly needed?: number;
  isMet: boolean;
  /** Set once the machines were lost while the service had no task on any of them. */
  wasVacant?: true;
  /** Set if the obligation was met only during updates, which replace a lost task whatever the restart policy. */
  isMetInUpdate?: true;
}

export type ObligationKind = NonNullable<Obligation['kind']> | 'loss' | 'zone' | 'engine restart';

export function kindOfObligation({ kind, zone, restarts }: Obligation): ObligationKind {
  if (zone !== undefined) return 'zone';
  if (restarts !== undefined) return 'engine restart';
  return kind ?? 'loss';
}

/** One restart is too few: a task with `on-failure` survives about one engine restart in five by chance (R-N24). */
export const restartsNeeded = 4;

/** Whether the obligation still needs a fault. */
export function needsFault({ isMet, isMetInUpdate }: Obligation): boolean {
  return !isMet || isMetInUpdate === true;
}

/** A key that is unique among the obligations of one property. */
export function obligationKey(obligation: Obligation): string {
  const { service, machines, zone } = obligation;
  return JSON.stringify([kindOfObligation(obligation), service, machines, zone]);
}

/** Something that a verdict does not cover. If the property holds, every report lists this as a caveat. */
export interface PropertyCaveat {
  /** Users write the ID under `accept:`, so it must never change. */
  readonly id: string;
  /** Default: the property. */
  readonly subject?: string;
  /** One sentence without a full stop. */
  readonly text: string;
  readonly remedy: string;
  /** The duration that the text names, in microseconds. Across several runs, a report shows only the longest. */
  readonly duration?: number;
  /** Set if the run has not really tested the property. A test fails if all of its runs have this caveat. */
  readonly fails?: boolean;
}

export function addCaveat(result: PropertyResult, caveat: PropertyCaveat): void {
  result.caveats ??= [];
  if (result.caveats.every(({ text }) => text !== caveat.text)) result.caveats.push(caveat);
}

/** The caveat for an assertion or a property that held although its negated condition was partly true. */
export function partlyTrueCaveat(text: string, part: string): PropertyCaveat {
  return {
    id: 'partly-true',
    subject: text,
    text: `${JSON.stringify(text)} held although ${part}`,
    remedy: 'its condition is true only if that goes for all of them, so check each one',
  };
}

/** Adds a caveat if the world is replaced during an outage. @param outage the latest outage in the old world */
export function noteOpenOutage(result: PropertyResult, outage: Outage | undefined): void {
  if (!limitsOutages(result) || outage === undefined || outage.to !== undefined) return;
  addCaveat(result, {
    id: 'ended-early',
    text: `the world was replaced during an outage of ${JSON.stringify(result.text)}`,
    remedy: 'first wait until the outage is over',
  });
}

export interface PropertyResult {
  /** The property as the user wrote it. */
  readonly text: string;
  readonly operator: Operator;
  /** Absent for a condition in TypeScript. */
  readonly condition?: Condition;
  /** The given or default limit, in microseconds. */
  readonly within: number;
  /** The higher limit that applies once an outage has lasted for `within`, if it needs only time to end. */
  readonly extendsTo?: number;
  /** Only for `success`: for how long all requests may fail before its condition is false, in microseconds. */
  readonly errorBudget?: number;
  readonly service?: string;
  /** Whether the condition was ever true. */
  wasTrue: boolean;
  /** Only in a measurement that began before its subject existed: the microseconds until it was first true. */
  firstTrueAfter?: number;
  /** Set once the property was monitored to its end. Absent if another property's failure stopped the run. */
  isJudged?: true;
  /** Absent if no fault has come while the property applied. */
  exposure?: Exposure;
  /** The faults that the property needs, derived from its dependencies at each fault. Absent without faults. */
  obligations?: Obligation[];
  caveats?: PropertyCaveat[];
  /** An assumption on which the verdict depends. */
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

/** Drops the shortest outage if the list is full. A measurement keeps all outages, because it reports their sum. */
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

/** The longest that a property can hold after a loss from which Swarm never recovers, in microseconds. */
export function allowanceOf(result: Pick<PropertyResult, 'operator' | 'within' | 'errorBudget'>): number {
  const { within, errorBudget = 0 } = result;
  return Math.max(reactionTime, limitsOutages(result) ? within + errorBudget : 0);
}

/** The caveat for an `always` property that stayed false for `duration` microseconds after its services converged. */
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
