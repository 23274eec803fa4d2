// Decides which monitors of a world are sampled after an event, so that the others cost nothing.

import type { SwarmWorld } from '../../simulation/cluster/types.ts';
import type { ChangeSource } from './conditions/probe.ts';
import type { Monitor } from './monitor.ts';

/** The monitors whose probes have one source. */
interface Group {
  /** Undefined for the probes that any event may change. */
  readonly source: ChangeSource | undefined;
  readonly monitors: Monitor[];
  seenVersion: number;
}

export class Wakeups {
  readonly #world: SwarmWorld;
  readonly #groups: Group[] = [];
  #seenStruck = -1;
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
      this.#changes += 1;
      this.#setAlarm(monitor);
      // A monitor that has just started reads its probe next, which may ask for an alarm too.
      this.#seenStruck = -1;
    };
    monitor.onChange();
  }

  /** Call it after every event, and as soon as `sleepsUntil` has passed. */
  sample(): void {
    const { now, struck } = this.#world;
    const visitsAll = struck !== this.#seenStruck || now > this.#sleepsUntil;
    this.#seenStruck = struck;
    if (visitsAll) this.#sleepsUntil = Number.POSITIVE_INFINITY;
    for (const group of this.#groups) {
      const version = group.source?.version ?? group.seenVersion + 1;
      if (!visitsAll && version === group.seenVersion) continue;
      group.seenVersion = version;
      for (const monitor of group.monitors) {
        monitor.sample();
        this.#setAlarm(monitor);
      }
    }
  }

  #setAlarm({ isActive, deadline, probe }: Monitor): void {
    if (!isActive) return;
    const alarm = Math.min(deadline, probe.inputs?.sleepsUntil ?? deadline);
    // A probe that was unavailable has not renewed its alarm.
    const next = alarm < this.#world.now ? deadline : alarm;
    this.#sleepsUntil = Math.min(this.#sleepsUntil, next);
  }
}
