// The containers that run, whatever the managers know of them, and the marks in their volumes: written once as a program writes its data, and
// looked for wherever the service runs later.

import type { Swarm } from '../cluster/swarm.ts';
import { taskName } from '../model/task-name.ts';
import type { Member } from './services.ts';

export interface Running {
  readonly taskId: string;
  /** `shop_web.1` */
  readonly task: string;
  readonly serviceId: string;
  readonly machine: string;
}

export function runningOn(swarm: Swarm): readonly Running[] {
  const found: Running[] = [];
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

/** Data that somebody has written. */
export interface Mark {
  readonly service: string;
  readonly volume: string;
  readonly key: string;
  readonly machine: string;
}

/** Writes a mark into each volume that holds data of a service. */
export function writeMarks(swarm: Swarm, members: readonly Member[]): readonly Mark[] {
  const running = runningOn(swarm);
  const marks = members.flatMap(({ id, name, data }) =>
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
  for (const { machine, volume, key } of marks)
    swarm.postCommand(machine, { kind: 'node.write', volume, key, value: 'kept' });
  return marks;
}

/** Where a service runs now without what it has written; undefined when all is there, or when it does not run. */
export function missingMark(
  swarm: Swarm,
  running: readonly Running[],
  { id, name }: Member,
  marks: readonly Mark[],
): { readonly mark: Mark; readonly machine: string } | undefined {
  for (const { serviceId, task, machine } of running) {
    if (serviceId !== id) continue;
    const volumes = swarm.memoryOf(machine)?.volumes;
    const mark = marks.find(
      ({ service, key, volume }) =>
        service === name && key.startsWith(`written by ${task}:`) && volumes?.get(volume)?.has(key) !== true,
    );
    if (mark !== undefined) return { mark, machine };
  }
  return undefined;
}
