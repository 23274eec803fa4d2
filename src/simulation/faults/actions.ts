// Faults that are carried out by commands, such as a drain, a reboot or a killed container. The functions that inject
// them take no virtual time, and return whether they did anything.

import type { Swarm } from '../cluster/swarm.ts';
import type { Task } from '../model/objects.ts';
import type { Availability } from '../model/state.ts';
import { taskName } from '../model/task-name.ts';

/** Asks the leader to set the availability of a machine's node to `to`, if it currently is `from`. */
export function changeAvailability(
  swarm: Swarm,
  machine: string,
  from: Availability,
  to: Availability,
): boolean {
  const leader = swarm.leader();
  if (leader === undefined || swarm.world.isPaused(leader)) return false;
  const node = swarm
    .state()
    ?.list('node')
    .find(({ description, spec }) => description?.hostname === machine && spec.availability === from);
  if (node === undefined) return false;
  const spec = { ...node.spec, availability: to };
  const call = { method: 'node.update', nodeId: node.id, version: node.meta.version, spec } as const;
  swarm.discardAnswer(swarm.sendCommand(leader, { kind: 'node.call', call }));
  swarm.advance(0);
  return true;
}

/** Whether a machine's Docker daemon is running, and is neither shutting down nor paused. */
export function hasDaemon(swarm: Swarm, machine: string): boolean {
  const memory = swarm.memoryOf(machine);
  return memory !== undefined && memory.shutdown === undefined && !swarm.world.isPaused(machine);
}

/** Begins a graceful restart of the machine (`reboot`) or of its daemon (`systemctl restart docker`). */
export function restartInOrder(swarm: Swarm, machine: string, what: 'machine' | 'daemon'): boolean {
  if (!hasDaemon(swarm, machine)) return false;
  const command = { kind: 'node.stop-daemon', restart: true } as const;
  swarm.postCommand(machine, what === 'machine' ? { ...command, machine: true } : command);
  return true;
}

/** Whether a machine's daemon is stopping, starting, or waiting to start by itself. */
export function isRestarting(swarm: Swarm, machine: string): boolean {
  const memory = swarm.memoryOf(machine);
  if (memory === undefined) return swarm.world.willRestart(machine);
  return memory.shutdown?.restart ?? memory.startup !== undefined;
}

/**
 * The first task whose container runs on a machine.
 * @param name only consider the task or service with this name
 */
export function taskOn(swarm: Swarm, machine: string, name?: string): Task | undefined {
  const agent = hasDaemon(swarm, machine) ? swarm.memoryOf(machine)?.agent : undefined;
  return Array.from(agent?.tasks.values() ?? [], ({ task }) => task).find(
    (task) =>
      agent?.containers.get(task.id)?.phase === 'running' &&
      (name === undefined || [task.serviceAnnotations.name, taskName(task, machine)].includes(name)),
  );
}

/** Sends SIGKILL to the container of the task that `taskOn` finds. */
export function killContainer(swarm: Swarm, machine: string, name?: string): boolean {
  const task = taskOn(swarm, machine, name);
  if (task !== undefined) swarm.postCommand(machine, { kind: 'node.kill', taskId: task.id });
  return task !== undefined;
}

export function setRegistryDown(swarm: Swarm, isDown: boolean): boolean {
  if (swarm.isRegistryDown === isDown) return false;
  swarm.setRegistryDown(isDown);
  return true;
}

/** Whether a running follower could take over from a running leader. */
export function canHandOver(swarm: Swarm, successor: string): boolean {
  const leader = swarm.leader();
  if (leader === undefined || leader === successor || swarm.managerOf(successor) === undefined) return false;
  return hasDaemon(swarm, leader) && hasDaemon(swarm, successor);
}

/** Asks the leader to transfer its leadership. A transfer is not a fault, but varies which leader later faults hit. */
export function handOver(swarm: Swarm, successor: string): boolean {
  if (!canHandOver(swarm, successor)) return false;
  swarm.postCommand(swarm.leader() ?? '', { kind: 'node.hand-over', successor });
  return true;
}
