// Finds the host-mode port that keeps a task pending. The scheduler's error does not name it.

import { hostPortsOf, type NodeInfo } from '../../../simulation/manager/scheduler/nodes.ts';
import type { Task } from '../../../simulation/model/objects.ts';

/** The first host port of a task that is in use on one of the nodes, or else its first one, as `protocol/port`. */
export function busyHostPort(task: Task, nodes: Iterable<NodeInfo> = []): string | undefined {
  const wanted = hostPortsOf(task);
  const all = [...nodes];
  return wanted.find((port) => all.some(({ hostPorts }) => hostPorts.has(port))) ?? wanted[0];
}
