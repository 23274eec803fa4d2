// Decides which monitors of a world are sampled after an event, so that the others cost nothing.
//
// A monitor follows one property, by reading a probe of its condition. A probe's value can change only with a fault,
// with a new version of its source (such as the set of running containers), or when a time that it has named passes.

import type { SwarmWorld } from '../../simulation/cluster/types.ts';
import type { ChangeSource } from './conditions/probe.ts';
import type { Monitor } from './monitor.ts';

/** The monitors whose probes have one source. */
interface Group {
  /** Undefined for the probes that any event may change. */
  readonly source: ChangeSource | undefined;
  readonly monitors: Monitor[];
  /** The version of the source when the monitors were last sampled. */
  seenVersion: number;
}

export class Wakeups {
  readonly #world: SwarmWorld;
  readonly #groups: Group[] = [];
  #seenFaultCount = 0;
  #mustSampleAll = true;
  #sleepsUntil = Number.POSITIVE_INFINITY;
  #changes = 0;

  constructor(world: SwarmWorld) {
    this.#world = world;
  }

  /** Up to this virtual time, no monitor has to be sampled unless there is an event. */
  get sleepsUntil(): number {
    return this.#sleepsUntil;
  }

  /** Increases whenever a monitor starts or stops, or its property becomes met or unmet. */
  get changes(): number {
    return this.#changes;
  }

  add(monitor: Monitor): void {
    const source = monitor.probe.inputs?.source;
    const group = this.#groups.find((each) => each.source === source);
    if (group === undefined) this.#groups.push({ source, monitors: [monitor], seenVersion: -1 });
    else group.monitors.push(monitor);
    monitor.onChange = () => {
      // Do not count the changes of a measurement, which has no limit, so that it cannot shift the time of a verdict.
      if (Number.isFinite(monitor.result.within)) this.#changes += 1;
      this.#setAlarm(monitor);
      // A monitor that has just started has yet to read its probe, which may then ask for an earlier alarm.
      this.#mustSampleAll = true;
    };
    monitor.onChange();
  }

  /** Call it after every event, and as soon as `sleepsUntil` has passed. */
  sample(): void {
    const { now, struck: faultCount } = this.#world;
    const samplesAll = this.#mustSampleAll || faultCount !== this.#seenFaultCount || now > this.#sleepsUntil;
    this.#mustSampleAll = false;
    this.#seenFaultCount = faultCount;
    // Each monitor sets its alarm again below.
    if (samplesAll) this.#sleepsUntil = Number.POSITIVE_INFINITY;
    for (const group of this.#groups) {
      if (group.source !== undefined) {
        const { version } = group.source;
        if (!samplesAll && version === group.seenVersion) continue;
        group.seenVersion = version;
      }
      for (const monitor of group.monitors) {
        monitor.sample();
        this.#setAlarm(monitor);
      }
    }
  }

  /** Lowers `sleepsUntil` to the monitor's deadline, or to the time that its probe asks for. */
  #setAlarm({ isActive, deadline, probe }: Monitor): void {
    if (!isActive) return;
    // Ignore times that have passed. A probe that cannot be read, as while no manager runs, has not renewed its alarm,
    // and an outage of requests stays open after its deadline until the next requests decide it.
    const { now } = this.#world;
    const alarm = probe.inputs?.sleepsUntil ?? deadline;
    if (deadline >= now) this.#sleepsUntil = Math.min(this.#sleepsUntil, deadline);
    if (alarm >= now) this.#sleepsUntil = Math.min(this.#sleepsUntil, alarm);
  }
}

/** A wait until `tick` or the next deadline. A class, because V8 keeps a literal with a getter as a dictionary. */
export class TickWait {
  tick = 0;
  readonly #wakeups: Wakeups;

  constructor(wakeups: Wakeups) {
    this.#wakeups = wakeups;
  }

  until(): boolean {
    return false;
  }

  /** A getter, because any event can move the deadlines. */
  get deadline(): number {
    return Math.min(this.tick, this.#wakeups.sleepsUntil + 1);
  }
}
