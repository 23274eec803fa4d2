// When each service of a run had no container that served. The managers learn of that late, or never.

import type { SwarmTypes, SwarmWorld } from '../../../simulation/cluster/types.ts';
import type { Update } from '../../../simulation/manager/orchestrator/update.ts';
import type { Task } from '../../../simulation/model/objects.ts';
import type { SimEvent } from '../../../simulation/sim/event.ts';
import { isBackgroundTraffic, isServing, runningContainersOn } from '../../observe/running.ts';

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
  /** By machine, the tasks with a serving container, by ID. */
  readonly #tasks = new Map<string, ReadonlyMap<string, Task>>();
  /** The number of those tasks, by service ID. */
  readonly #counts = new Map<string, number>();
  /** The start of each outage that lasts, by service ID. */
  readonly #starts = new Map<string, Edge>();

  constructor(world: SwarmWorld) {
    this.#world = world;
    for (const host of world.hostNames()) {
      const tasks = this.#servingTasksOn(host);
      this.#tasks.set(host, tasks);
      for (const task of tasks.values()) this.#count(task, 1);
    }
  }

  /** Call it after every event. */
  update(event: SimEvent<SwarmTypes>): void {
    const host = affectedHost(event);
    if (host === undefined) return;
    const before = this.#tasks.get(host);
    const after = this.#servingTasksOn(host);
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

  #servingTasksOn(host: string): ReadonlyMap<string, Task> {
    const serving = runningContainersOn(this.#world, host).filter(isServing);
    return new Map(serving.map(({ task }) => [task.id, task]));
  }

  /** Returns the new count of the task's service. */
  #count({ serviceId }: Task, change: 1 | -1): number {
    const count = (this.#counts.get(serviceId) ?? 0) + change;
    this.#counts.set(serviceId, count);
    return count;
  }
}

/** The machine on which an event may have started, stopped or ended a container. */
function affectedHost({ kind, body, to }: SimEvent<SwarmTypes>): string | undefined {
  if (kind === 'fault') return 'host' in body ? body.host : undefined;
  return isBackgroundTraffic(body) ? undefined : to;
}

/** Whether a stop-first update has stopped the last old task, and one of its new tasks has ended the outage. */
export function isUpdateGap({ start, end }: Outage, { at, update }: { at: number; update: Update }): boolean {
  const { config, createdTasks } = update;
  return (
    config.order === 'stop-first' &&
    at <= start.event.at &&
    createdTasks.has(end.task.id) &&
    !createdTasks.has(start.task.id)
  );
}
