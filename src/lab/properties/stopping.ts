// Notices a pass that needs a stopping container. `SERVICE.running` counts a container until it exits, but load
// balancers drop it as soon as it is told to stop.

import { formatRoundedUp, type PropertyCaveat, type PropertyResult } from './result.ts';

/** The outages that a property would have had without stopping containers, as plain data. Times in microseconds. */
export interface HiddenOutages {
  /** The start of the current one; undefined if there is none. */
  from?: number | undefined;
  /** Whether a stopping container has met the property during the current one. */
  countsStopping?: boolean;
  /** The longest that has exceeded the property's limit. */
  longest?: number;
}

/**
 * Call it at each evaluation after the start-up, and with `isMet` at the verdict.
 * @param isMet whether the property is met without stopping containers
 * @param startedAt when the evaluation of the property started
 */
export function followHiddenOutages(
  outages: HiddenOutages,
  isMet: boolean,
  now: number,
  startedAt: number,
  { operator, within }: PropertyResult,
): void {
  if (!isMet) outages.from ??= operator === 'eventually' ? startedAt : now;
  if (!isMet || outages.from === undefined) return;
  const duration = now - outages.from;
  if (outages.countsStopping && duration > within) outages.longest = Math.max(duration, outages.longest ?? 0);
  outages.from = undefined;
  outages.countsStopping = false;
}

/**
 * @param text the property or assertion
 * @param duration for how long a property was unmet without those containers, in microseconds
 */
export function stoppingCaveat(text: string, service: string, duration?: number): PropertyCaveat {
  const outage = duration === undefined ? '' : `: without it, an outage lasted ${formatRoundedUp(duration)}`;
  return {
    id: 'stopping-container',
    subject: text,
    text: `${JSON.stringify(text)} held only because it counts a stopping container, which gets no requests${outage}`,
    remedy: `to check that ${service} serves, use the condition "${service} responds"`,
    ...(duration !== undefined && { duration }),
  };
}
