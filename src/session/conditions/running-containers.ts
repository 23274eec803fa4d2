// Tracks the running containers of a service on the machines, independently of what the managers know.

import type { Swarm } from '../../cluster/swarm.ts';
import type { SwarmTypes } from '../../cluster/types.ts';
import type { Mount, PortConfig } from '../../model/spec.ts';
import { taskName } from '../../model/task-name.ts';
import type { SimEvent } from '../../sim/event.ts';
import type { Watcher } from '../../sim/world.ts';

export interface RunningContainer {
  readonly taskId: string;
  /** `web.1`, or `agent.worker1` for a global service. */
  readonly task: string;
  readonly machine: string;
  readonly mounts: readonly Mount[];
  readonly ports: readonly PortConfig[];
}

const trackers = new WeakMap<Swarm, Map<string, RunningContainers>>();

/** Rescans only the machine that handled an event, because conditions are evaluated after every event. */
export class RunningContainers implements Watcher<SwarmTypes> {
  readonly #swarm: Swarm;
  readonly #service: string;
  readonly #byMachine = new Map<string, readonly RunningContainer[]>();
  count = 0;
  /** Increases whenever a container starts or stops running. */
  changes = 0;

  /** All probes of a service share one tracker, because a watcher stays for the life of its world. */
  static of(swarm: Swarm, service: string): RunningContainers {
    const byService = trackers.get(swarm) ?? new Map<string, RunningContainers>();
    const tracker = byService.get(service) ?? new RunningContainers(swarm, service);
    trackers.set(swarm, byService.set(service, tracker));
    return tracker;
  }

  private constructor(swarm: Swarm, service: string) {
    this.#swarm = swarm;
    this.#service = service;
    this.#scanAll();
    swarm.watch(this);
  }

  get list(): readonly RunningContainer[] {
    return [...this.#byMachine.values()].flat();
  }

  handled({ kind, to }: SimEvent<SwarmTypes>): void {
    if (kind === 'fault') this.#scanAll();
    else this.#scan(to);
  }

  #scanAll(): void {
    for (const { name } of this.#swarm.machines) this.#scan(name);
  }

  #scan(machine: string): void {
    const before = this.#byMachine.get(machine) ?? [];
    const { world } = this.#swarm;
    const agent = world.isPaused(machine) ? undefined : this.#swarm.memoryOf(machine)?.agent;
    let count = 0;
    let isSame = true;
    for (const { phase, taskId } of agent?.containers.values() ?? []) {
      if (phase !== 'running') continue;
      if (agent?.tasks.get(taskId)?.task.serviceAnnotations.name !== this.#service) continue;
      if (before[count]?.taskId !== taskId) isSame = false;
      count += 1;
    }
    if (isSame && count === before.length) return;
    this.changes += 1;
    this.count += count - before.length;
    const now: RunningContainer[] = [];
    for (const { phase, taskId, mounts } of agent?.containers.values() ?? []) {
      const task = agent?.tasks.get(taskId)?.task;
      if (phase === 'running' && task?.serviceAnnotations.name === this.#service)
        now.push({
          taskId,
          task: taskName(task, machine),
          machine,
          mounts,
          ports: task.endpoint?.ports ?? [],
        });
    }
    this.#byMachine.set(machine, now);
  }
}
