// A measurement is an `always` property without a limit. The same monitor records its outages, but it gets no
// verdict, and no search looks for faults that break it.

import { second } from '../../simulation/model/duration.ts';
import { ScenarioFailure } from '../base/failure.ts';
import { conditionOf, type Property, serviceOf } from './conditions/condition.ts';
import { createProbe } from './conditions/probes.ts';
import type { PropertyHost } from './host.ts';
import { measureLine } from './lines.ts';
import { Monitor } from './monitor.ts';
import type { Outage, PropertyResult } from './result.ts';
import { ServiceHistory } from './service-history.ts';
import type { CustomProperty, SavedMonitor, StatedProperty } from './stated-property.ts';

/** A period in which a measured condition was false. */
export interface MeasuredOutage {
  /** Virtual time in seconds, as `lab.seconds` gives it. */
  readonly start: number;
  /** Its length. Unless it is over, that is only the time for which it has been observed. */
  readonly seconds: number;
  readonly isOver: boolean;
}

/** The outages of a condition. */
export interface Measurement {
  /** Its text, or the name of its function. */
  readonly condition: string;
  /** Oldest first. The time until the condition is first true is an outage only as long as it lasts. */
  readonly outages: readonly MeasuredOutage[];
  /** The length of the longest outage in seconds; 0 if there was none. */
  readonly longest: number;
  /** The length of all outages together, in seconds. */
  readonly total: number;
  /** Whether the condition has ever been true. */
  readonly wasTrue: boolean;
}

/** One measurement, in all worlds of its session. */
export class Meter {
  readonly #host: PropertyHost;
  /** Why the condition is unusable, such as a function that throws. */
  #failure: string | undefined;
  /** Its monitor in the current world. */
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
    const history = new ServiceHistory(swarm, result);
    const monitor = new Monitor(result, probe, swarm.world, onFailure, saved?.monitor, 0, history);
    if (saved === undefined) monitor.start();
    host.properties.wake(monitor);
    const unknownSubject = () => result.condition && subjects.unknownIn(result.condition);
    const statedAt = saved?.statedAt ?? swarm.world.now;
    return { property, monitor, statedAt, isPersistent: true, unknownSubject };
  }

  /** Continues in the world that has replaced its own. */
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

  /** Adds its command line to the plan of the current world. */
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

  /** An outage that is in progress will not count as over, because the rest of it cannot be observed. */
  cutOutage(): void {
    const outage = this.#openOutage;
    if (outage !== undefined) outage.cutAt ??= this.stated.monitor.now;
  }

  /** The outage of a crash loop is also in progress while the latest container is still up. */
  get #openOutage(): Outage | undefined {
    const { state, mayRelapse } = this.stated.monitor;
    return state.outage?.to === undefined || mayRelapse ? state.outage : undefined;
  }

  /** Why it has no values, such as a service that has never existed. */
  get problem(): string | undefined {
    const { monitor, unknownSubject } = this.stated;
    return this.#failure ?? unknownSubject() ?? monitor.probe.untested?.();
  }

  /** @throws ScenarioFailure if it has a `problem`, because no values could be mistaken for no outage */
  read(): Measurement {
    const { problem, stated } = this;
    const { result, state, now } = stated.monitor;
    if (problem !== undefined) throw new ScenarioFailure(notMeasuredText(result.text, problem));
    const isUnknownYet = !state.wasEvaluated && now === stated.statedAt;
    const isStarting = !state.wasMet && state.outage === undefined && !isUnknownYet;
    const all: readonly Outage[] = [...result.outages, ...(isStarting ? [{ from: stated.statedAt }] : [])];
    const times = all.map((outage) => {
      const { from, cutAt } = outage;
      const to = outage === this.#openOutage ? undefined : outage.to;
      return { from, length: (cutAt ?? to ?? now) - from, isOver: cutAt === undefined && to !== undefined };
    });
    return {
      condition: result.text,
      outages: times.map(({ from, length, isOver }) => ({
        start: from / second,
        seconds: length / second,
        isOver,
      })),
      longest: times.reduce((most, { length }) => Math.max(most, length), 0) / second,
      total: times.reduce((sum, { length }) => sum + length, 0) / second,
      wasTrue: result.wasTrue,
    };
  }
}

export function notMeasuredText(condition: string, problem: string): string {
  return `${JSON.stringify(condition)} was not measured: ${problem}`;
}
