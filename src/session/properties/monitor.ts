// The state machine of one property: it follows the value of the condition over virtual time.

import { formatTime } from '../../base/time.ts';
import type { SwarmWorld } from '../../cluster/types.ts';
import type { Operator } from '../conditions/condition.ts';
import { type Probe, whyFalse } from '../conditions/probe.ts';
import type { FailedVerdict, PropertyFailure } from './failure.ts';

export interface MonitorSpec {
  readonly text: string;
  readonly operator: Operator;
  /** Microseconds. */
  readonly within: number;
  /** The subject to pass to `lab explain`. */
  readonly subject: string;
}

/** Thrown by a probe whose condition is unusable, such as a function that returns a Promise. */
export class InvalidCondition extends Error {}

export class Monitor {
  readonly spec: MonitorSpec;
  readonly probe: Probe;
  readonly #world: SwarmWorld;
  readonly #onFailure: (failure: PropertyFailure) => void;
  /** When evaluation started; undefined before that and after a verdict. */
  #startedAt: number | undefined;
  #falseSince = 0;
  #trueSince: number | undefined;
  #hasBeenTrue = false;
  #wasEvaluated = false;
  #hasFailed = false;

  constructor(
    spec: MonitorSpec,
    probe: Probe,
    world: SwarmWorld,
    onFailure: (failure: PropertyFailure) => void,
  ) {
    this.spec = spec;
    this.probe = probe;
    this.#world = world;
    this.#onFailure = onFailure;
  }

  /** The virtual time of the monitored world. */
  get now(): number {
    return this.#world.now;
  }

  /** Whether the condition could be evaluated at least once. */
  get wasEvaluated(): boolean {
    return this.#wasEvaluated;
  }

  get hasBeenTrue(): boolean {
    return this.#hasBeenTrue;
  }

  /** When the condition last became true; undefined while it is false. */
  get trueSince(): number | undefined {
    return this.#trueSince;
  }

  /** The last virtual time at which the condition may still be false; Infinity while no limit applies. */
  get deadline(): number {
    if (this.#startedAt === undefined || this.#trueSince !== undefined) return Number.POSITIVE_INFINITY;
    if (this.spec.operator === 'eventually') return this.#startedAt + this.spec.within;
    // A service has to start before it can stay up, so `always` counts from the first time it is true.
    return this.#hasBeenTrue ? this.#falseSince + this.spec.within : Number.POSITIVE_INFINITY;
  }

  /** Whether the condition has never been true although `within` has passed since the start. */
  get isOverdue(): boolean {
    return !this.#hasBeenTrue && this.#world.now >= (this.#startedAt ?? 0) + this.spec.within;
  }

  start(): void {
    this.#startedAt = this.#world.now;
    this.sample();
  }

  stop(): void {
    this.#startedAt = undefined;
  }

  /** Evaluates the condition. Call it after every event, and as soon as the deadline has passed. */
  sample(): void {
    if (this.#startedAt === undefined) return;
    try {
      if (this.#world.now > this.deadline) this.#violate(this.deadline);
      else {
        const isAvailable = this.probe.unavailable?.() === undefined;
        this.#wasEvaluated ||= isAvailable;
        this.#record(isAvailable && this.probe.holds());
      }
    } catch (error) {
      if (!(error instanceof InvalidCondition)) throw error;
      this.fail('not tested', error.message);
    }
  }

  #record(value: boolean): void {
    if (value) {
      this.#hasBeenTrue = true;
      this.#trueSince ??= this.#world.now;
    } else if (this.#trueSince !== undefined) {
      const { now } = this.#world;
      const time = this.#trueSince;
      this.#trueSince = undefined;
      this.#falseSince = now;
      if (this.spec.operator === 'always') {
        if (this.spec.within === 0) this.#violate(now);
      } else if (now > this.deadline) {
        this.fail(
          'violated',
          `it was true at ${formatTime(time)}, but not for good: ${whyFalse(this.probe)}`,
        );
      }
    }
  }

  #violate(at: number): void {
    this.fail(this.#wasEvaluated ? 'violated' : 'not tested', whyFalse(this.probe), { at });
  }

  fail(
    verdict: FailedVerdict,
    found: string,
    more: Pick<Partial<PropertyFailure>, 'at' | 'never'> = {},
  ): void {
    if (this.#hasFailed) return;
    this.#hasFailed = true;
    this.stop();
    const { text, subject } = this.spec;
    this.#onFailure({ promise: text, verdict, at: this.#world.now, found, subject, ...more });
  }
}
