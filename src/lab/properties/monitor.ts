// The state machine of one property, such as `always web responds within 30s`. It follows the value of the
// condition over virtual time. An *outage* is a period in which the property is not met, and the *limit*
// (`within`) is how long an outage may last. During *start-up*, while the service is first starting, no limit
// applies. The start-up, and the joining of the outages of a crash loop, are rules on top of the recorded outages.

import type { SwarmWorld } from '../../simulation/cluster/types.ts';
import { formatTime } from '../base/time.ts';
import type { WaitLog } from '../observe/outages/phases.ts';
import {
  type Outage,
  OutageRecorder,
  observedEnd,
  type RecordedRequest,
  requestCountsText,
} from '../observe/outages/recorder.ts';
import { quietPeriod } from '../observe/quiescence.ts';
import { restsOnBootTime } from './assumed-boots.ts';
import { isOnlyUpperBound } from './bounds.ts';
import { isTrue, type Probe, type ProbeInputs, whyFalse } from './conditions/probe.ts';
import type { FailedVerdict, PropertyFailure } from './failure.ts';
import {
  addCaveat,
  falseAtStartCaveat,
  limitsOutages,
  makeRoomForOutage,
  type PropertyResult,
  partlyTrueCaveat,
} from './result.ts';
import type { ServiceHistory } from './service-history.ts';
import { followHiddenOutages, type HiddenOutages, stoppingCaveat } from './stopping.ts';

/** Thrown by a probe whose condition is unusable, such as a function that returns a Promise. */
export class InvalidCondition extends Error {}

/** What a monitor remembers besides its result, as plain data. */
export interface MonitorState {
  /** When evaluation started; undefined before that and after a verdict. */
  startedAt?: number | undefined;
  /** When evaluation ended. */
  stoppedAt?: number;
  /** When the property last became met; undefined while it is not. */
  metSince?: number | undefined;
  /** The current or latest outage. The same object is in the result's `outages`. */
  outage?: Outage;
  wasMet: boolean;
  isStartupOver: boolean;
  /** The event that ended the start-up, as text that completes "its limit counts from". */
  limitCountsFrom?: string;
  /** The property gets no start-up time: its services had run before it was stated, or it needs none. */
  isStatedLate?: boolean;
  /** Since when the condition has been false in its start-up, although its services had converged. */
  falseAfterConvergence?: { readonly from: number; readonly services: number } | undefined;
  /** The service whose crash has undone a recovery from the latest outage. */
  crashing?: string | undefined;
  /** The limit of the latest outage, once it has been extended. */
  extendedLimit?: number | undefined;
  hiddenOutages?: HiddenOutages;
  /** What the swarm waits for. Only a measurement has this log, and only while its condition is false. */
  waits?: WaitLog | undefined;
  /** Whether the condition could ever be evaluated. It cannot, for example, before its service exists. */
  wasEvaluated: boolean;
  hasFailed: boolean;
}

/** A property is *met* while its condition is true; for `never`, while it is not. */
export class Monitor {
  /** The monitor records its observations here. */
  readonly result: PropertyResult;
  readonly probe: Probe;
  readonly #world: SwarmWorld;
  readonly #onFailure: (failure: Omit<PropertyFailure, 'subject'>) => void;
  readonly state: MonitorState;
  readonly #recorder: OutageRecorder;
  /** How long an outage may exceed its limit, in microseconds (`Properties.graceOf`). */
  readonly #grace: number;
  /** What has happened to the property's services, for its start-up, crash loops and caveats. */
  readonly #history: ServiceHistory | undefined;
  readonly #inputs: ProbeInputs | undefined;
  /** The version of the probe's inputs and the number of faults at the last evaluation. */
  #seenVersion = -1;
  #seenFaultCount = -1;
  /** The time of the first fault that was injected before the property was ever met. */
  #firstFaultAt: number | undefined;
  /** Cached, because `deadline` is read after every event. */
  #deadline = Number.POSITIVE_INFINITY;
  /** Called when the monitor starts or stops, the property becomes met or unmet, or the deadline moves. */
  onChange: () => void = () => {};
  /** Called when the property has become met or unmet. */
  onTurn: () => void = () => {};

  constructor(
    result: PropertyResult,
    probe: Probe,
    world: SwarmWorld,
    onFailure: (failure: Omit<PropertyFailure, 'subject'>) => void,
    state: MonitorState = { wasMet: false, isStartupOver: false, wasEvaluated: false, hasFailed: false },
    grace = 0,
    history?: ServiceHistory,
  ) {
    this.state = state;
    this.#recorder = new OutageRecorder(result.outages, state);
    this.result = result;
    this.probe = probe;
    this.#world = world;
    this.#onFailure = onFailure;
    this.#grace = grace;
    this.#history = history;
    this.#inputs = probe.inputs;
    this.#updateDeadline();
  }

  /** The virtual time of the monitored world. */
  get now(): number {
    return this.#world.now;
  }

  get isActive(): boolean {
    return this.state.startedAt !== undefined;
  }

  get hasFailed(): boolean {
    return this.state.hasFailed;
  }

  /** When the property last became met; undefined while it is not. */
  get metSince(): number | undefined {
    return this.state.metSince;
  }

  /** Whether a crash loop has only just ended. Another crash would then continue the same outage. */
  get mayRelapse(): boolean {
    const { crashing, metSince } = this.state;
    return crashing !== undefined && metSince !== undefined && this.#world.now - metSince < quietPeriod;
  }

  /** Whether the run has produced any evidence that the property holds. */
  get hasEvidence(): boolean {
    return this.result.operator === 'never' ? this.state.wasEvaluated : this.state.wasMet;
  }

  /** The last virtual time at which the property may still be unmet; Infinity while no limit applies. */
  get deadline(): number {
    return this.#deadline;
  }

  #updateDeadline(): void {
    const { metSince, outage, extendedLimit: limit = this.result.within } = this.state;
    // The limit applies only in an outage. An `always` property has no outage while its service starts up.
    const isLimited = this.isActive && metSince === undefined && outage !== undefined;
    this.#deadline = isLimited ? outage.from + limit + this.#grace : Number.POSITIVE_INFINITY;
    this.onChange();
  }

  /** Whether the property has never been met although `within` has passed since the start. */
  get isOverdue(): boolean {
    return !this.state.wasMet && this.#world.now >= (this.state.startedAt ?? 0) + this.result.within;
  }

  /** Whether the property's service may still be starting. No limit applies during that time. */
  get isStarting(): boolean {
    return (
      this.isActive && !this.state.isStartupOver && (this.result.operator === 'never' || !this.state.wasMet)
    );
  }

  /**
   * The limit counts from now on, also for a service that has not started yet.
   * @param reason completes "its limit counts from"
   */
  endStartup(reason = 'the first fault'): void {
    if (!this.isStarting || !limitsOutages(this.result)) return;
    this.state.limitCountsFrom = reason;
    this.state.isStartupOver = true;
    this.probe.endStartup?.();
    if (!this.state.wasMet) this.#record(false);
    this.#updateDeadline();
  }

  /**
   * Records a fault during start-up, for the `late-start` caveat. A fault cannot end the start-up of a condition in
   * TypeScript, because the condition may refer to something that is created later.
   */
  noteFaultInStartup(): void {
    if (this.isActive && !this.state.wasMet) this.#firstFaultAt ??= this.#world.now;
  }

  /** Records since when a condition that has never been true is false although its services have converged. */
  noteConvergence(): void {
    const { state } = this;
    if (
      state.wasMet ||
      !state.wasEvaluated ||
      this.result.operator !== 'always' ||
      this.#history === undefined
    )
      return;
    // The time counts again when a service is created, because the condition may be about that service.
    const services = this.#history.serviceCount;
    if (state.falseAfterConvergence?.services === services) return;
    state.falseAfterConvergence = this.#history.haveConverged() ? { from: this.now, services } : undefined;
  }

  /** Adds a caveat if the start-up, in which no limit applies, has hidden more than the start of the services. */
  #noteLateStart(): void {
    const { operator, text, within } = this.result;
    if (operator !== 'always') return;
    this.noteConvergence();
    const falseFor = this.now - (this.state.falseAfterConvergence?.from ?? this.now);
    if (this.now - (this.#firstFaultAt ?? this.now) <= within) {
      if (falseFor > within) addCaveat(this.result, falseAtStartCaveat(text, falseFor));
      return;
    }
    addCaveat(this.result, {
      id: 'late-start',
      text: `after a fault, ${JSON.stringify(text)} took longer than its limit to become true for the first time, which counted as its start`,
      remedy: 'let faults begin once it is true, or use a built-in condition',
    });
  }

  /** @param hasNoStartup the first false value begins an outage */
  start(hasNoStartup = false): void {
    const { now } = this.#world;
    this.state.startedAt = now;
    if (this.result.operator === 'eventually') this.#record(false);
    this.#updateDeadline();
    if (this.result.operator === 'never' || this.probe.hasHeld) this.#setMet(true);
    const needsNoStartup = hasNoStartup || this.probe.hasNoStartup === true || isOnlyUpperBound(this.result);
    this.state.isStatedLate =
      limitsOutages(this.result) && (needsNoStartup || this.#history?.isPastStartup() === true);
    if (this.state.isStatedLate) this.probe.endStartup?.();
    this.sample();
    // An unreadable condition refers to something that is not created yet, so it keeps its start-up time. The
    // exception is a condition that sends requests: its first request is still in flight.
    this.state.isStatedLate &&=
      needsNoStartup || this.state.wasEvaluated || this.probe.measurement !== undefined;
  }

  stop(): void {
    this.noteHiddenOutages();
    this.state.startedAt = undefined;
    this.state.stoppedAt ??= this.now;
    this.#updateDeadline();
    const { measurement, assumes } = this.probe;
    measurement?.stop();
    const assumption = assumes?.();
    if (assumption !== undefined) this.result.assumes = assumption;
    if (restsOnBootTime(this.#world, this.result.outages)) this.result.assumesBoot = true;
    this.#history?.noteEmptyServices();
    this.#history?.noteZeroReplicas();
    this.#history?.notePausedUpdates();
    this.#history?.noteUnplacedServices();
    const caveats = [...(this.#history?.caveats() ?? []), ...(this.probe.caveats?.() ?? [])];
    for (const caveat of caveats) addCaveat(this.result, caveat);
  }

  /**
   * Evaluates the condition if it may have changed. Call it after every event, and as soon as the deadline
   * has passed.
   */
  sample(): void {
    if (this.#isUnchanged()) return;
    const requests = this.probe.measurement?.ended?.splice(0) ?? [];
    for (const request of requests) if (this.isActive) this.#recordRequest(request);
    // While requests fail, or may fail again, only later requests can make the property met.
    const isFailing =
      this.#mayFailAgain || (this.state.wasEvaluated && requests.at(-1)?.failedAfter !== undefined);
    if (this.isActive && (!isFailing || this.#isOverLimit())) this.#evaluate();
  }

  get #mayFailAgain(): boolean {
    return this.#recorder.open?.lastFailure !== undefined;
  }

  #recordRequest(request: RecordedRequest): void {
    const { state } = this;
    const isInStartup = !state.wasMet && state.outage === undefined;
    if (isInStartup && !state.isStatedLate) return;
    if (this.#recorder.isOverAt(request.sentAt)) this.#setMet(true);
    if (request.failedAfter !== undefined) {
      state.wasEvaluated ||= this.probe.unavailable?.() === undefined;
      if (isInStartup) this.#beginOutage(request.sentAt);
      else this.#setMet(false, request.sentAt);
    }
    this.#recorder.recordRequest(request);
  }

  /**
   * Ends an outage of requests whose latest request has succeeded. Call it if no more requests can show whether the
   * failures are over.
   */
  endRecoveredOutage(): void {
    if (this.isActive && this.#mayFailAgain && isTrue(this.probe)) this.#setMet(true);
  }

  /** An outage of requests exceeds its limit only with a further failure, or if no request can be sent. */
  #isOverLimit(): boolean {
    const { now, deadline } = this;
    const { open } = this.#recorder;
    if (now <= deadline || open === undefined) return false;
    return observedEnd(open, now) > deadline || this.probe.unavailable?.() !== undefined;
  }

  /** Whether evaluation can be skipped: no input has changed, no fault has come, no deadline has passed. */
  #isUnchanged(): boolean {
    const inputs = this.#inputs;
    if (inputs === undefined || inputs.source.version !== this.#seenVersion) return false;
    const { now, struck } = this.#world;
    return struck === this.#seenFaultCount && now <= inputs.sleepsUntil && now <= this.#deadline;
  }

  #evaluate(): void {
    this.#seenVersion = this.#inputs?.source.version ?? 0;
    this.#seenFaultCount = this.#world.struck;
    try {
      if (this.#world.now > this.deadline) this.#extendLimit();
      // Allow one evaluation past the deadline: a probe that was waiting for the start-up could not be read
      // while the fault was applied.
      const isFirstEvaluation = this.state.isStartupOver && !this.state.wasEvaluated;
      if (this.#isOverLimit() && !(isFirstEvaluation && isTrue(this.probe))) this.#violate(this.deadline);
      else {
        const whyUnavailable = this.probe.unavailable?.();
        const isAvailable = whyUnavailable === undefined;
        if (!isAvailable && this.state.wasEvaluated) this.#history?.noteUnreadable(whyUnavailable);
        const value = isAvailable && this.probe.holds();
        this.state.wasEvaluated ||= isAvailable;
        this.result.wasTrue ||= value;
        if (isAvailable && !value) this.#noteTruePart();
        this.#setMet(value !== (this.result.operator === 'never'));
        const { isStatedLate, wasMet, outage } = this.state;
        // A property that was stated late gets no start-up time, so its first false value begins an outage.
        if (isStatedLate && isAvailable && !wasMet && outage === undefined) this.#beginOutage();
        this.noteConvergence();
        if (this.probe.holdsWithoutStopping !== undefined) this.#followHiddenOutages(isAvailable, value);
      }
    } catch (error) {
      if (!(error instanceof InvalidCondition)) throw error;
      this.fail('not tested', error.message);
    }
  }

  /** Tracks the outages that containers hide while they stop. @param value the condition's value with them counted */
  #followHiddenOutages(isAvailable: boolean, value: boolean): void {
    const { state, result } = this;
    const isInStartup = !state.wasMet && state.outage === undefined;
    // A `sometimes` property stops at its first true value, so it has no outages to track.
    if (state.startedAt === undefined || isInStartup || result.operator === 'sometimes') return;
    const without = (isAvailable ? this.probe.holdsWithoutStopping?.() : undefined) ?? value;
    const isMet = without !== (result.operator === 'never');
    state.hiddenOutages ??= {};
    if (!isMet && without !== value) state.hiddenOutages.countsStopping = true;
    followHiddenOutages(state.hiddenOutages, isMet, this.now, state.startedAt, result);
  }

  /** When the property ends, adds a caveat if it kept its limit only because stopping containers were counted. */
  noteHiddenOutages(): void {
    const { hiddenOutages, startedAt } = this.state;
    if (hiddenOutages === undefined || startedAt === undefined) return;
    followHiddenOutages(hiddenOutages, true, this.now, startedAt, this.result);
    const { text, service = '' } = this.result;
    if (hiddenOutages.longest !== undefined)
      addCaveat(this.result, stoppingCaveat(text, service, hiddenOutages.longest));
  }

  /**
   * Adds a caveat if the condition of a `never` property is partly true. With a limit, even the whole
   * condition may be true for a while, so no caveat is needed.
   */
  #noteTruePart(): void {
    const { operator, within, text } = this.result;
    const part = operator === 'never' && within === 0 ? this.probe.truePart?.() : undefined;
    if (part !== undefined) addCaveat(this.result, partlyTrueCaveat(text, part));
  }

  /** Raises the limit to `extendsTo`, if the property has one and its condition only needs more time. */
  #extendLimit(): void {
    if (this.result.extendsTo === undefined || this.probe.isOnItsWay?.() !== true) return;
    this.state.extendedLimit = this.result.extendsTo;
    this.#updateDeadline();
  }

  /** @param at the start of the outage, which may be in the past: a request is known to have failed only at its end */
  #setMet(isMet: boolean, at = this.now): void {
    const metSince = this.state.metSince;
    if (isMet === (metSince !== undefined)) return; // No change.
    const { now } = this.#world;
    const { operator } = this.result;
    this.state.metSince = isMet ? now : undefined;
    if (metSince === undefined) {
      if (!this.state.wasMet) this.#noteLateStart();
      this.state.wasMet = true;
      this.#history?.noteEmptyServices();
      this.#record(true);
      this.#updateDeadline();
      if (operator === 'sometimes') this.stop();
    } else if (operator === 'eventually') {
      delete this.state.outage?.to; // Reopen the outage, so that the limit still counts from `start`.
      this.#updateDeadline();
      if (now > this.deadline) this.#extendLimit();
      if (now > this.deadline)
        this.fail('violated', `it was true at ${formatTime(metSince)}, but not for good: ${this.#found()}`);
    } else this.#relapse(metSince, at);
    this.onTurn();
  }

  #record(isMet: boolean, at = this.now): void {
    if (!isMet) makeRoomForOutage(this.result);
    this.#recorder.record(isMet, at);
  }

  /**
   * Handles a property that becomes unmet again. If it was met for less than `quietPeriod` and a new
   * container has just crashed, the recovery does not count and the previous outage continues.
   */
  #relapse(metSince: number, at: number): void {
    const { now } = this.#world;
    const { outage } = this.state;
    const wasBrief = outage !== undefined && now - metSince < quietPeriod;
    this.state.crashing = wasBrief ? this.#history?.justCrashed(outage.from) : undefined;
    if (this.state.crashing === undefined) {
      this.#beginOutage(at);
      return;
    }
    delete outage?.to;
    this.#updateDeadline();
    if (now > this.deadline) this.#violate(now);
  }

  #beginOutage(at = this.now): void {
    this.#record(false, at);
    this.state.extendedLimit = undefined;
    this.#updateDeadline();
    if (this.deadline === at) this.#violate(at); // The limit is 0.
  }

  #found(): string {
    const found = this.result.operator === 'never' ? this.probe.found() : whyFalse(this.probe);
    const { crashing, outage } = this.state;
    if (outage?.requests !== undefined) return `${requestCountsText(outage.requests)}: ${found}`;
    return crashing === undefined ? found : `${found}; ${crashing} crashes soon after each start`;
  }

  #violate(at: number): void {
    const { wasEvaluated, wasMet, isStatedLate, limitCountsFrom } = this.state;
    const verdict = wasEvaluated ? 'violated' : 'not tested';
    if (wasMet || this.result.operator !== 'always') {
      this.fail(verdict, this.#found(), { at });
      return;
    }
    if (this.probe.hasNoStartup) {
      this.fail(verdict, this.#found(), { at, never: true });
      return;
    }
    const start = isStatedLate ? 'when it was stated' : limitCountsFrom;
    this.fail(verdict, `it was never true: ${this.#found()}; its limit counts from ${start}`, {
      at,
      never: true,
    });
  }

  /** Returns a function that fails the property for lack of evidence, with the reason that applies now. */
  prepareNoEvidence(): () => void {
    const reason = whyFalse(this.probe);
    const verdict = this.state.wasEvaluated ? 'violated' : 'not tested';
    if (this.result.operator === 'never') return () => this.fail(verdict, reason);
    return () => this.fail(verdict, `it was never true: ${reason}`, { never: true });
  }

  fail(
    verdict: FailedVerdict,
    found: string,
    more: Pick<Partial<PropertyFailure>, 'at' | 'never'> = {},
  ): void {
    if (this.state.hasFailed) return;
    this.state.hasFailed = true;
    this.stop();
    const failure = { property: this.result.text, verdict, at: this.#world.now, found, ...more };
    const untested = this.probe.untested?.();
    this.#onFailure(
      untested === undefined ? failure : { ...failure, verdict: 'not tested', found: untested },
    );
  }
}
