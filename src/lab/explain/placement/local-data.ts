// The data that stays behind when a task moves to another node.

import type { NodeMemory } from '../../../simulation/cluster/types.ts';
import type { Task } from '../../../simulation/model/objects.ts';
import type { Mount } from '../../../simulation/model/spec.ts';
import { backingOf } from '../../../simulation/model/volume-options.ts';
import { type Message, msg } from '../catalogue/message.ts';
import type { RunRecord } from '../record.ts';
import { isSameSlot } from '../tasks/slot.ts';
import { tasksThatRan } from './home-nodes.ts';

/**
 * Whether a machine would give this mount a directory of its own.
 * @param memory undefined while the machine is down
 */
export function holdsLocalData(memory: NodeMemory | undefined, mount: Mount): boolean {
  const { type, source, driver, readOnly } = mount;
  if (readOnly || source === '') return false;
  // Every machine has its own sockets and devices.
  if (type === 'bind') return !/^\/(dev|proc|sys|run|var\/run)(\/|$)/.test(source);
  // An existing volume keeps its options, and a new one gets those of the mount.
  const { kind } = backingOf(memory?.volumeInfo.get(source) ?? mount);
  return type === 'volume' && ['', 'local'].includes(driver) && ['disk', 'bind'].includes(kind);
}

/** Adds a warning to a sentence that suggests `host` for a task, if the data of its slot is on another node. */
export function withDataWarning(record: RunRecord, suggestion: Message, task: Task, host: string): Message {
  const last = tasksThatRan(record, task.serviceId).findLast((each) => isSameSlot(each, task));
  if (last === undefined) return suggestion;
  const home = record.nodeName(last.nodeId);
  const memory = record.world.hasHost(host) ? record.swarm.memoryOf(host) : undefined;
  const left = last.spec.container.mounts.find((mount) => holdsLocalData(memory, mount));
  if (left === undefined || home === host) return suggestion;
  return msg('sentences', [suggestion, msg('dataStaysBehind', left.source, home)]);
}
