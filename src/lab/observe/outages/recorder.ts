// Records the outages of a condition or of requests. Properties, measurements, `lab load`, explanations, the timeline
// and the stack check all use it. A property's verdict applies further rules (properties/monitor.ts).
//
// An outage of a condition is a period in which it is false. An outage of requests runs from the first failed request
// to the end of the last, and failures that are at most `maxFailureGap` apart belong to one outage. For example, a lost
// replica that makes every third request time out for 7 s causes one outage of 7 s.

import { minute, second } from '../../../simulation/model/duration.ts';
import { count } from '../../base/wording.ts';
import type { Phase } from './phases.ts';

/**
 * How long an outage is observed before it counts as endless. Swarm's slowest recovery takes 16 minutes, after a
 * manager's task reports get stuck behind one sent to a lost leader (R-R243).
 */
export const outageHorizon = 20 * minute;

export const maxFailureGap = 3 * second;

/** The requests of an outage, from its first failure to its last. */
export interface RequestCounts {
  readonly failed: number;
  readonly sent: number;
}

/** A request that has ended. */
export interface RecordedRequest {
  /** Virtual time, in microseconds. */
  readonly sentAt: number;
  /** For how many microseconds it ran before it failed. Undefined if it succeeded. */
  readonly failedAfter: number | undefined;
}

/** A stretch of virtual time, in microseconds. */
export interface Outage {
  readonly from: number;
  /** Absent if it has not ended. */
  to?: number;
  /** Only in an outage of requests. */
  requests?: RequestCounts;
  /** While an outage of requests is open: the end of its last failure, and the number of successes since. */
  lastFailure?: { readonly end: number; successes: number };
  /** Only in a measurement: the time at which the end of its world, or the final repair, cut the outage short. */
  cutAt?: number;
  /** Only in a measurement, once it has ended or was cut short. */
  phases?: readonly Phase[];
}

/** Keeps all its state in the constructor's arguments, which are plain data, so that a copy of a world can continue. */
export class OutageRecorder {
  /** Oldest first. */
  readonly outages: Outage[];
  readonly #state: { outage?: Outage };

  /** @param state holds the current or latest outage */
  constructor(outages: Outage[] = [], state: { outage?: Outage } = {}) {
    this.outages = outages;
    this.#state = state;
  }

  /** The outage that is in progress. */
  get open(): Outage | undefined {
    const { outage } = this.#state;
    return outage?.to === undefined ? outage : undefined;
  }

  /** Call it whenever the condition may have changed. @returns the outage that has just begun or ended */
  record(isTrue: boolean, now: number): Outage | undefined {
    const { open } = this;
    if (isTrue === (open === undefined)) return undefined;
    if (open === undefined) return this.#begin(now);
    open.to = observedEnd(open, now);
    delete open.lastFailure;
    return open;
  }

  #begin(from: number): Outage {
    this.#state.outage = { from };
    this.outages.push(this.#state.outage);
    return this.#state.outage;
  }

  /** Whether a request that is sent at this time comes too late to belong to the open outage of requests. */
  isOverAt(sentAt: number): boolean {
    return sentAt > (this.open?.lastFailure?.end ?? sentAt) + maxFailureGap;
  }

  /** Call it for each request, in the order of sending. */
  recordRequest({ sentAt, failedAfter }: RecordedRequest): void {
    if (this.isOverAt(sentAt)) this.record(true, sentAt);
    const last = this.open?.lastFailure;
    if (failedAfter === undefined) {
      if (last !== undefined) last.successes += 1;
      return;
    }
    const outage = this.open ?? this.#begin(sentAt);
    const { failed = 0, sent = 0 } = outage.requests ?? {};
    outage.requests = { failed: failed + 1, sent: sent + (last?.successes ?? 0) + 1 };
    // A request that fails at once, as without a route, still makes an outage that has a length.
    const end = Math.max(sentAt + Math.max(failedAfter, 1), last?.end ?? outage.from);
    outage.lastFailure = { end, successes: 0 };
  }

  /** The total and the longest outage in seconds. An open outage counts until `now`. */
  seconds(now: number): { readonly total: number; readonly longest: number } {
    const lengths = this.lengths(now).map((length) => length / second);
    return { total: lengths.reduce((sum, each) => sum + each, 0), longest: Math.max(0, ...lengths) };
  }

  /** The length of each outage in microseconds, and of an open one until `now`. */
  lengths(now: number): readonly number[] {
    return this.outages.map((outage) => (outage.cutAt ?? observedEnd(outage, now)) - outage.from);
  }
}

/** The end of an outage or, while it is open, the time up to which it is known to have lasted. */
export function observedEnd({ to, lastFailure }: Outage, now: number): number {
  return to ?? lastFailure?.end ?? now;
}

export function requestCountsText({ failed, sent }: RequestCounts): string {
  return `${failed} of ${count(sent, 'request')} failed`;
}
