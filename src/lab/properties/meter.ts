// Records the outages of a condition for `lab.measure`. A measurement is like an `always` property without a limit or a
// verdict: it counts exactly the time in which its condition is false, and no search tries to violate it.

import { second } from '../../simulation/model/duration.ts';
import { ScenarioFailure } from '../base/failure.ts';
import { createWaitLog, type Phase, phasesOf } from '../observe/outages/phases.ts';
import { type Outage, OutageRecorder, observedEnd, type RequestCounts } from '../observe/outages/recorder.ts';
import { WaitWatcher } from '../observe/outages/wait-watcher.ts';
import { conditionOf, type Property, serviceOf } from './conditions/condition.ts';
import { createProbe } from './conditions/probes.ts';
import type { PropertyHost } from './host.ts';
import { measureLine } from './lines.ts';
import { Monitor } from './monitor.ts';
import { currentWaits } from './question.ts';
import type { PropertyResult } from './result.ts';
import type { CustomProperty, SavedMonitor, StatedProperty } from './stated-property.ts';

/** A period in which a measured condition was false. */
export interface MeasuredOutage {
  /** Virtual time in seconds, as `lab.seconds` gives it. */
  readonly start: number;
  /** The length of the outage. If it is not over, this is only the time for which it has been observed. */
  readonly seconds: number;
  readonly isOver: boolean;
  /** Set if a violated property has stopped the run during the outage, so that its end is unknown. */
  readonly isCutShort?: true;
  /** Only for `responds`: how many of the requests between the outage's first and last failure have failed. */
  readonly requests?: RequestCounts;
  /** What the outage's time was spent on. Only the longest outage of a measurement has phases. */
  readonly phases?: readonly Phase[];
}

/** The outages of a condition. */
export interface Measurement {
  /** The condition's text, or the name of its function. */
  readonly condition: string;
  /** The outages, oldest first. */
  readonly outages: readonly MeasuredOutage[];
  /** The length of the longest outage in seconds; 0 if there was none. */
  readonly longest: number;
  /** The length of all outages together, in seconds. */
  readonly total: number;
  /** Whether the condition has ever been true. */
  readonly wasTrue: boolean;
  /**
   * The seconds until the condition was first true, if the measurement began before its service existed. This start-up
   * is listed as an outage only while it is in progress.
   */
  readonly firstTrueAfter?: number | undefined;
}

/** One measurement, in all worlds of its session. */
export class Meter {
  readonly #host: PropertyHost;
  /** Why the condition is unusable, such as a function that throws. */
  #failure: string | undefined;
  /** The measurement's monitor in the current world. */
  stated: StatedProperty;

  constructor(host: PropertyHost, property: Property | CustomProperty, saved?: SavedMonitor) {
    const { text, operator } = property;
    const condition = conditionOf(property);
    const result = { text, operator, within: Number.POSITIVE_INFINITY, wasTrue: false, outages: [] };
    const service = condition && serviceOf(condition);
    const subject = { ...(condition && { condition }), ...(service && { service }) };
    this.#host = host;
    this.stated = this.#start(property, saved?.result ?? { ...result, ...subject }, saved);
  }

  #start(property: Property | CustomProperty, result: PropertyResult, saved?: SavedMonitor): StatedProperty {
    const host = this.#host;
    const { swarm, subjects } = host;
    const probe =
      'condition' in property
        ? createProbe(property.condition, host, 'always', saved?.probe, result.within)
        : property.createProbe(host);
    const onFailure = ({ found }: { readonly found: string }): void => {
      this.#failure = found;
    };
    const unknownSubject = () => result.condition && subjects.unknownIn(result.condition);
    const services = swarm.state()?.list('service');
    const hasSubject = services && (result.condition ? unknownSubject() === undefined : services.length > 0);
    const monitor = new Monitor(result, probe, swarm.world, onFailure, saved?.monitor);
    if (saved === undefined) monitor.start(hasSubject);
    host.properties.wake(monitor);
    const statedAt = saved?.statedAt ?? swarm.world.now;
    this.#logWaits(monitor, statedAt);
    return { property, monitor, statedAt, isPersistent: true, unknownSubject };
  }

  /** Logs what the swarm waits for while the condition is false, and keeps the phases of the longest ended outage. */
  #logWaits(monitor: Monitor, statedAt: number): void {
    const { swarm } = this.#host;
    const { state, result } = monitor;
    const watcher = new WaitWatcher(swarm, () => currentWaits(monitor, this.#host));
    if (monitor.isActive && monitor.metSince === undefined && state.waits === undefined) {
      state.waits = createWaitLog();
      watcher.read(state.waits);
    }
    swarm.watch({
      handled: (event) => state.waits && monitor.isActive && watcher.handled(state.waits, event),
    });
    monitor.onTurn = () => {
      const { outage, metSince, waits = createWaitLog() } = state;
      watcher.read(waits);
      state.waits = metSince === undefined ? waits : undefined;
      if (metSince === undefined) {
        // A request is known to have failed only at its end, so the first waits have begun earlier.
        for (const span of waits.spans) span.from = outage?.from ?? span.from;
      } else if (outage === undefined) {
        if (!state.isStatedLate) result.firstTrueAfter = metSince - statedAt;
      } else if (outage.phases === undefined) {
        const longest = result.outages.findLast(({ phases, cutAt }) => phases && cutAt === undefined);
        const end = observedEnd(outage, metSince);
        if (longest?.to !== undefined && longest.to - longest.from >= end - outage.from) return;
        delete longest?.phases;
        outage.phases = phasesOf(waits, outage.from, end, true);
      }
    };
  }

  /** Continues the measurement after the world has been replaced. */
  carryOver(): void {
    const { property, monitor, statedAt } = this.stated;
    const { result, state } = monitor;
    this.cutOutage();
    // A measurement that starts right before the world is replaced is meant for the new one.
    if (statedAt === monitor.now) {
      result.wasTrue = false;
      if (state.outage !== undefined) result.outages.pop();
    }
    this.stated = this.#start(property, result);
    this.record();
  }

  /** Adds the `lab measure` line to the plan of the current world. */
  record(): void {
    const { history, swarm } = this.#host;
    const { property } = this.stated;
    if ('condition' in property)
      history?.add(
        swarm.world.now,
        swarm.machines[0]?.name ?? '',
        measureLine(property.fullText ?? property.text),
      );
  }

  /** Cuts off an outage that is in progress. It never counts as over, because its rest cannot be observed. */
  cutOutage(): void {
    const { monitor } = this.stated;
    monitor.endRecoveredOutage();
    const { outage } = monitor.state;
    if (outage === undefined || !monitor.isActive || (outage.to ?? outage.cutAt) !== undefined) return;
    outage.cutAt = observedEnd(outage, monitor.now);
    outage.phases = this.#phasesSoFar(outage);
  }

  /** The virtual time up to which the measurement has observed the run. */
  get #observedUntil(): number {
    const { state, now } = this.stated.monitor;
    return state.stoppedAt ?? now;
  }

  #phasesSoFar(outage: Outage): readonly Phase[] {
    const { waits = createWaitLog() } = this.stated.monitor.state;
    return phasesOf(waits, outage.from, observedEnd(outage, this.#observedUntil), false);
  }

  /** Why the measurement has no values, such as a service that has never existed. */
  get problem(): string | undefined {
    const { monitor, unknownSubject } = this.stated;
    return this.#failure ?? unknownSubject() ?? monitor.probe.untested?.();
  }

  /** @throws ScenarioFailure if there is a `problem`, because an empty result would look like a run without outages */
  read(): Measurement {
    const { problem, stated } = this;
    const { result, state, isActive } = stated.monitor;
    const now = this.#observedUntil;
    if (problem !== undefined) throw new ScenarioFailure(notMeasuredText(result.text, problem));
    const isUnknownYet = !state.wasEvaluated && now === stated.statedAt;
    const isStarting = !state.wasMet && state.outage === undefined && !isUnknownYet;
    const all: Outage[] = [...result.outages, ...(isStarting ? [{ from: stated.statedAt }] : [])];
    const lengths = new OutageRecorder(all).lengths(now);
    const isOver = ({ to, cutAt }: Outage): boolean => cutAt === undefined && to !== undefined;
    const longest = lengths.reduce((most, length) => Math.max(most, length), 0);
    // Only one outage gets phases: one that has not ended, which counts as the longest, or else the longest.
    const main = all.findLast((outage) => !isOver(outage)) ?? all[lengths.indexOf(longest)];
    const isStopped = isActive && this.#host.properties.endsRun;
    return {
      condition: result.text,
      outages: all.map((outage, i) => ({
        start: outage.from / second,
        seconds: (lengths[i] ?? 0) / second,
        isOver: isOver(outage),
        ...(isStopped && (outage.to ?? outage.cutAt) === undefined && { isCutShort: true }),
        ...(outage.requests && { requests: outage.requests }),
        ...(outage === main && { phases: outage.phases ?? this.#phasesSoFar(outage) }),
      })),
      longest: longest / second,
      total: lengths.reduce((sum, length) => sum + length, 0) / second,
      ...(result.firstTrueAfter !== undefined && { firstTrueAfter: result.firstTrueAfter / second }),
      wasTrue: result.wasTrue,
    };
  }
}

export function notMeasuredText(condition: string, problem: string): string {
  return `${JSON.stringify(condition)} was not measured: ${problem}`;
}
