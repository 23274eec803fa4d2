// What was observed of a property during a run, as plain data. Campaigns sum these up.

import type { Operator } from './conditions/condition.ts';

/** A stretch of virtual time, in microseconds. */
export interface Outage {
  readonly from: number;
  /** Absent if it had not ended when the property got its verdict. */
  to?: number;
}

/**
 * `exposed`: a fault hit a machine that the property depends on. `missed`: faults hit only other machines.
 * `out of reach`: it depends on none of the machines that faults may hit.
 */
export type Exposure = 'exposed' | 'missed' | 'out of reach';

export interface PropertyResult {
  /** As the user wrote it. */
  readonly text: string;
  readonly operator: Operator;
  /** The given or default limit, in microseconds. */
  readonly within: number;
  readonly service?: string;
  /** Whether the condition was ever true. */
  wasTrue: boolean;
  /** Set once it has been followed to its end. A run that stops at another property leaves it without a verdict. */
  isJudged?: true;
  /** Absent if no fault has come while the property applied. */
  exposure?: Exposure;
  /** What its verdict takes for granted. */
  assumes?: string;
  /**
   * Oldest first. `always`: when the condition was false after it had been true. `never`: when it was true.
   * `eventually`: from the final repair until it was true for good. `sometimes`: none.
   */
  readonly outages: Outage[];
  /** Only for `responds`: when some requests failed, although others may have succeeded in between. */
  disruptions?: readonly Outage[];
}

const maxOutages = 100;

/** Begins an outage. If the list is full, the shortest earlier one is dropped. */
export function beginOutage({ outages }: PropertyResult, from: number): Outage {
  if (outages.length >= maxOutages) {
    const lengths = outages.map(({ from, to = Number.POSITIVE_INFINITY }) => to - from);
    outages.splice(lengths.indexOf(Math.min(...lengths)), 1);
  }
  const outage = { from };
  outages.push(outage);
  return outage;
}

/** Whether `within` limits each outage during the run, as opposed to the time to settle after it. */
export function limitsOutages({ operator }: Pick<PropertyResult, 'operator'>): boolean {
  return operator === 'always' || operator === 'never';
}
