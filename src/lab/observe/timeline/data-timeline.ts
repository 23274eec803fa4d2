// Adds timeline entries when a slot begins to run without its data, and when it has the data again.

import type { SwarmTypes, SwarmWorld } from '../../../simulation/cluster/types.ts';
import type { Task } from '../../../simulation/model/objects.ts';
import { taskName } from '../../../simulation/model/task-name.ts';
import type { SimEvent } from '../../../simulation/sim/event.ts';
import { DataObserver } from '../data/observer.ts';
import { runningContainersOn, runsOn } from '../running.ts';
import { currentLacks, lackOf, lackView } from '../view-model/data-view.ts';
import type { ExtraEvent, TimelineLog } from './timeline-log.ts';

export class DataTimeline<Extra extends ExtraEvent> {
  readonly #world: SwarmWorld;
  readonly #observer: DataObserver;
  readonly #log: TimelineLog<Extra>;
  /** By slot, the machine on which it last ran without its data, so that a crash loop there adds only one entry. */
  readonly #lacking: Map<string, string>;
  /** The version of the observer at the last check of all slots. */
  #version: number;

  constructor(world: SwarmWorld, log: TimelineLog<Extra>) {
    this.#world = world;
    this.#observer = DataObserver.of(world);
    this.#log = log;
    this.#lacking = new Map(
      currentLacks(world, this.#observer).map(({ home, machine }) => [home.slot, machine]),
    );
    this.#version = this.#observer.version;
  }

  /** Call it after every event. */
  handled({ to, body }: SimEvent<SwarmTypes>): void {
    const { homes, version } = this.#observer;
    if (version !== this.#version) {
      this.#version = version;
      for (const home of homes.history.homes) {
        const { task, machine } = homes.lastOf(home.slot) ?? home;
        if (runsOn(this.#world, machine, task.id)) this.#check(task, machine);
      }
    }
    if (body.kind !== 'agent.container' || (body.what !== 'started' && body.what !== 'lock')) return;
    if (!homes.mayLack && this.#lacking.size === 0) return;
    const started = runningContainersOn(this.#world, to).find(({ task }) => task.id === body.taskId);
    if (started !== undefined) this.#check(started.task, to);
  }

  #check(task: Task, machine: string): void {
    const lack = lackOf(this.#observer, task);
    if (lack === undefined) {
      const [service, slot] = [task.serviceAnnotations.name, taskName(task, machine)];
      if (this.#lacking.delete(slot)) this.#log.record({ what: 'data-back', service, slot, machine });
    } else if (this.#lacking.get(lack.home.slot) !== machine) {
      this.#lacking.set(lack.home.slot, machine);
      this.#log.record({ what: 'without-data', ...lackView(this.#observer, lack) });
    }
  }
}
