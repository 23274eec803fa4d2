// The state machine of one property: it follows the value of the condition over virtual time.

import { formatTime } from '../base/time.ts';
import type { SwarmWorld } from '../cluster/types.ts';
import { type Probe, whyFalse } from './conditions/probe.ts';
import type { FailedVerdict, PropertyFailure } from './failure.ts';
import { beginOutage, limitsOutages, type Outage, type PropertyResult } from './result.ts';

/** Thrown by a probe whose condition is unusable, such as a function that returns a Promise. */
export class InvalidCondition extends Error {}

/** A property is *met* while its condition is true; for `never`, while it is not. */
export class Monitor {
  /** The monitor adds what it observes. */
  readonly result: PropertyResult;
  readonly probe: Probe;
  readonly #world: SwarmWorld;
  readonly #onFailure: (failure: Omit<PropertyFailure, 'subject'>) => void;
  /** When evaluation started; undefined before that and after a verdict. */
  #startedAt: number | undefined;
  #metSince: number | undefined;
  /** The current or latest outage. */
  #outage: Outage | undefined;
  #wasMet = false;
  #isStartupOver = false;
  #wasEvaluated = false;
  #hasFailed = false;

  constructor(
    result: PropertyResult,
    probe: Probe,
    world: SwarmWorld,
    onFailure: (failure: Omit<PropertyFailure, 'subject'>) => void,
  ) {
    this.result = result;
    this.probe = probe;
    this.#world = world;
    this.#onFailure = onFailure;
  }

  /** The virtual time of the monitored world. */
  get now(): number {
    return this.#world.now;
  }

  get isActive(): boolean {
    return this.#startedAt !== undefined;
  }

  get hasFailed(): boolean {
    return this.#hasFailed;
  }

  /** When the property last became met; undefined while it is not. */
  get metSince(): number | undefined {
    return this.#metSince;
  }

  /** Whether the run says anything in favour of the property. */
  get hasEvidence(): boolean {
    return this.result.operator === 'never' ? this.#wasEvaluated : this.#wasMet;
  }

  /** The last virtual time at which the property may still be unmet; Infinity while no limit applies. */
  get deadline(): number {
    // A service has to start before it can stay up, so `always` has no outage before it is first met or a fault comes.
    if (!this.isActive || this.#metSince !== undefined || this.#outage === undefined)
      return Number.POSITIVE_INFINITY;
    return this.#outage.from + this.result.within;
  }

  /** Whether the property has never been met although `within` has passed since the start. */
  get isOverdue(): boolean {
    return !this.#wasMet && this.#world.now >= (this.#startedAt ?? 0) + this.result.within;
  }

  /** Whether its service may still be starting, during which no limit counts. */
  get isStarting(): boolean {
    return this.isActive && !this.#isStartupOver && (this.result.operator === 'never' || !this.#wasMet);
  }

  /** A fault has come, so the limit counts from now on, also for a service that has not started yet. */
  endStartup(): void {
    if (!this.isStarting || !limitsOutages(this.result)) return;
    this.#isStartupOver = true;
    this.probe.endStartup?.();
    if (!this.#wasMet) this.#outage = beginOutage(this.result, this.#world.now);
  }

  start(): void {
    const { now } = this.#world;
    this.#startedAt = now;
    if (this.result.operator === 'eventually') this.#outage = beginOutage(this.result, now);
    if (this.result.operator === 'never') this.#record(true);
    this.sample();
  }

  stop(): void {
    this.#startedAt = undefined;
    const { measurement, assumes } = this.probe;
    measurement?.stop();
    if (measurement?.disruptions !== undefined) this.result.disruptions = measurement.disruptions;
    const assumption = assumes?.();
    if (assumption !== undefined) this.result.assumes = assumption;
  }

  /** Evaluates the condition. Call it after every event, and as soon as the deadline has passed. */
  sample(): void {
    if (!this.isActive) return;
    try {
      if (this.#world.now > this.deadline) this.#violate(this.deadline);
      else {
        const isAvailable = this.probe.unavailable?.() === undefined;
        const isTrue = isAvailable && this.probe.holds();
        this.#wasEvaluated ||= isAvailable;
        this.result.wasTrue ||= isTrue;
        this.#record(isTrue !== (this.result.operator === 'never'));
      }
    } catch (error) {
      if (!(error instanceof InvalidCondition)) throw error;
      this.fail('not tested', error.message);
    }
  }

  #record(isMet: boolean): void {
    const metSince = this.#metSince;
    if (isMet === (metSince !== undefined)) return;
    const { now } = this.#world;
    const { operator, within } = this.result;
    this.#metSince = isMet ? now : undefined;
    if (metSince === undefined) {
      this.#wasMet = true;
      if (this.#outage !== undefined) this.#outage.to = now;
      if (operator === 'sometimes') this.stop();
    } else if (operator === 'eventually') {
      delete this.#outage?.to;
      if (now > this.deadline)
        this.fail('violated', `it was true at ${formatTime(metSince)}, but not for good: ${this.#found()}`);
    } else {
      this.#outage = beginOutage(this.result, now);
      if (within === 0) this.#violate(now);
    }
  }

  #found(): string {
    return this.result.operator === 'never' ? this.probe.found() : whyFalse(this.probe);
  }

  #violate(at: number): void {
    const verdict = this.#wasEvaluated ? 'violated' : 'not tested';
    if (this.#wasMet || this.result.operator !== 'always') this.fail(verdict, this.#found(), { at });
    else
      this.fail(verdict, `it was never true: ${this.#found()}; its limit counts from the first fault`, {
        at,
        never: true,
      });
  }

  /** Returns a function that fails the property for lack of evidence, with the reason of this moment. */
  prepareNoEvidence(): () => void {
    const reason = whyFalse(this.probe);
    const verdict = this.#wasEvaluated ? 'violated' : 'not tested';
    if (this.result.operator === 'never') return () => this.fail(verdict, reason);
    return () => this.fail(verdict, `it was never true: ${reason}`, { never: true });
  }

  fail(
    verdict: FailedVerdict,
    found: string,
    more: Pick<Partial<PropertyFailure>, 'at' | 'never'> = {},
  ): void {
    if (this.#hasFailed) return;
    this.#hasFailed = true;
    this.stop();
    const failure = { promise: this.result.text, verdict, at: this.#world.now, found, ...more };
    const untested = this.probe.untested?.();
    this.#onFailure(
      untested === undefined ? failure : { ...failure, verdict: 'not tested', found: untested },
    );
  }
}
