// When each service of a run had no container that served. The managers learn of that late, or never.

import type { SwarmTypes, SwarmWorld } from '../../../simulation/cluster/types.ts';
import type { Task } from '../../../simulation/model/objects.ts';
import type { SimEvent } from '../../../simulation/sim/event.ts';
import { isBackgroundTraffic, isServing, runningContainersOn } from '../running.ts';
import { OutageRecorder } from './recorder.ts';

/** The event in which the container of a task began or ceased to serve. */
interface Edge {
  readonly event: SimEvent<SwarmTypes>;
  readonly task: Task;
}

/** An outage that is over. */
export interface ServiceOutage {
  readonly start: Edge;
  readonly end: Edge;
}

interface ServiceState {
  /** The number of its tasks that serve. */
  count: number;
  readonly recorder: OutageRecorder;
  /** The start of its latest outage. */
  start?: Edge;
}

export class ServiceOutages {
  /** In the order in which they ended. */
  readonly ended: ServiceOutage[] = [];
  readonly #world: SwarmWorld;
  /** By machine, the tasks with a serving container, by ID. */
  readonly #tasks = new Map<string, ReadonlyMap<string, Task>>();
  /** By ID, the services that have served. */
  readonly #services = new Map<string, ServiceState>();

  constructor(world: SwarmWorld) {
    this.#world = world;
    for (const host of world.hostNames()) {
      const tasks = this.#servingTasksOn(host);
      this.#tasks.set(host, tasks);
      for (const task of tasks.values()) this.#stateOf(task).count += 1;
    }
  }

  /** Since when a service has been down; `starting` if it has never served, and undefined if it serves. */
  downSince(serviceId: string): number | 'starting' | undefined {
    const state = this.#services.get(serviceId);
    return state === undefined ? 'starting' : state.recorder.open?.from;
  }

  /** Call it after every event. */
  update(event: SimEvent<SwarmTypes>): void {
    const host = affectedHost(event);
    if (host === undefined) return;
    const before = this.#tasks.get(host);
    const after = this.#servingTasksOn(host);
    this.#tasks.set(host, after);
    for (const [id, task] of after) if (!before?.has(id)) this.#count({ event, task }, 1);
    for (const [id, task] of before ?? []) if (!after.has(id)) this.#count({ event, task }, -1);
  }

  #servingTasksOn(host: string): ReadonlyMap<string, Task> {
    const serving = runningContainersOn(this.#world, host).filter(isServing);
    return new Map(serving.map(({ task }) => [task.id, task]));
  }

  #stateOf({ serviceId }: Task): ServiceState {
    const state = this.#services.get(serviceId) ?? { count: 0, recorder: new OutageRecorder() };
    this.#services.set(serviceId, state);
    return state;
  }

  #count(edge: Edge, change: 1 | -1): void {
    const state = this.#stateOf(edge.task);
    state.count += change;
    const outage = state.recorder.record(state.count > 0, edge.event.at);
    if (outage === undefined) return;
    if (outage.to === undefined) state.start = edge;
    else if (state.start !== undefined) this.ended.push({ start: state.start, end: edge });
  }
}

/** The machine on which an event may have started, stopped or ended a container. */
function affectedHost({ kind, body, to }: SimEvent<SwarmTypes>): string | undefined {
  if (kind === 'fault') return 'host' in body ? body.host : undefined;
  return isBackgroundTraffic(body) ? undefined : to;
}
