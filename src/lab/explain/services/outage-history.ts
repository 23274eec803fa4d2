// When each service of a run had no healthy container. The managers learn of that late, or never.

import type { SwarmTypes, SwarmWorld } from '../../../simulation/cluster/types.ts';
import type { Task } from '../../../simulation/model/objects.ts';
import type { SimEvent } from '../../../simulation/sim/event.ts';
import { runningContainersOn } from '../../observe/running.ts';

/** The event in which the container of a task began or ceased to serve. */
interface Edge {
  readonly event: SimEvent<SwarmTypes>;
  readonly task: Task;
}

export interface Outage {
  readonly start: Edge;
  readonly end: Edge;
}

export class OutageHistory {
  /** The outages that are over, in the order in which they ended. */
  readonly ended: Outage[] = [];
  readonly #world: SwarmWorld;
  /** By machine, the tasks with a healthy container, by ID. */
  readonly #tasks = new Map<string, ReadonlyMap<string, Task>>();
  /** The number of those tasks, by service ID. */
  readonly #counts = new Map<string, number>();
  /** The start of each outage that lasts, by service ID. */
  readonly #starts = new Map<string, Edge>();

  constructor(world: SwarmWorld) {
    this.#world = world;
    for (const host of world.hostNames()) {
      const tasks = this.#healthyTasksOn(host);
      this.#tasks.set(host, tasks);
      for (const task of tasks.values()) this.#count(task, 1);
    }
  }

  /** Call it after every event. */
  update(event: SimEvent<SwarmTypes>): void {
    const host = affectedHost(event);
    if (host === undefined) return;
    const before = this.#tasks.get(host);
    const after = this.#healthyTasksOn(host);
    this.#tasks.set(host, after);
    for (const [id, task] of after) {
      if (before?.has(id)) continue;
      this.#count(task, 1);
      const start = this.#starts.get(task.serviceId);
      if (start !== undefined) this.ended.push({ start, end: { event, task } });
      this.#starts.delete(task.serviceId);
    }
    for (const [id, task] of before ?? []) {
      if (!after.has(id) && this.#count(task, -1) === 0) this.#starts.set(task.serviceId, { event, task });
    }
  }

  #healthyTasksOn(host: string): ReadonlyMap<string, Task> {
    const healthy = runningContainersOn(this.#world, host).filter(({ isHealthy }) => isHealthy);
    return new Map(healthy.map(({ task }) => [task.id, task]));
  }

  /** Returns the new count of the task's service. */
  #count({ serviceId }: Task, change: 1 | -1): number {
    const count = (this.#counts.get(serviceId) ?? 0) + change;
    this.#counts.set(serviceId, count);
    return count;
  }
}

/** The machine on which an event may have started or ended a container. */
function affectedHost({ kind, body, to }: SimEvent<SwarmTypes>): string | undefined {
  if (kind === 'fault') return 'host' in body ? body.host : undefined;
  const isRoutine = kind === 'message' || body.kind === 'manager.tick' || body.kind === 'agent.network';
  return isRoutine ? undefined : to;
}
