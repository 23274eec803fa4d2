// Lists the containers that really run, whatever the managers believe, and detects data loss. A marker is
// written once to each data volume, and looked up wherever the service runs later.

import type { Swarm } from '../cluster/swarm.ts';
import { taskName } from '../model/task-name.ts';
import type { StackService } from './services.ts';

export interface RunningTask {
  readonly taskId: string;
  /** Such as `shop_web.1`. */
  readonly task: string;
  readonly serviceId: string;
  readonly machine: string;
}

export function runningOn(swarm: Swarm): readonly RunningTask[] {
  const found: RunningTask[] = [];
  for (const { name: machine } of swarm.machines) {
    const agent = swarm.world.isPaused(machine) ? undefined : swarm.memoryOf(machine)?.agent;
    for (const { phase, taskId } of agent?.containers.values() ?? []) {
      const task = agent?.tasks.get(taskId)?.task;
      if (phase !== 'running' || task === undefined) continue;
      found.push({ taskId, task: taskName(task, machine), serviceId: task.serviceId, machine });
    }
  }
  return found;
}

/** A key in a volume that stands for the data of a service. */
export interface DataMarker {
  readonly service: string;
  readonly volume: string;
  readonly key: string;
  readonly machine: string;
}

/** Writes a marker to each data volume of each running task. */
export function writeMarkers(swarm: Swarm, services: readonly StackService[]): readonly DataMarker[] {
  const running = runningOn(swarm);
  const markers = services.flatMap(({ id, name, data }) =>
    running
      .filter(({ serviceId }) => serviceId === id)
      .flatMap(({ task, machine }) =>
        data.map(({ source, target }) => ({
          service: name,
          volume: source,
          key: `written by ${task}:${target}`,
          machine,
        })),
      ),
  );
  for (const { machine, volume, key } of markers)
    swarm.postCommand(machine, { kind: 'node.write', volume, key, value: 'kept' });
  return markers;
}

/** Finds a task that runs without its data. Undefined if none does, also if the service is not running. */
export function missingMarker(
  swarm: Swarm,
  running: readonly RunningTask[],
  { id, name }: StackService,
  markers: readonly DataMarker[],
): { readonly marker: DataMarker; readonly machine: string } | undefined {
  for (const { serviceId, task, machine } of running) {
    if (serviceId !== id) continue;
    const volumes = swarm.memoryOf(machine)?.volumes;
    const marker = markers.find(
      ({ service, key, volume }) =>
        service === name && key.startsWith(`written by ${task}:`) && volumes?.get(volume)?.has(key) !== true,
    );
    if (marker !== undefined) return { marker, machine };
  }
  return undefined;
}
