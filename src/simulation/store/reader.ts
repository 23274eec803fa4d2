// The read interface to cluster state, implemented by the committed store and by a transaction, which sees
// its own writes. Lists are always in ascending ID order, which is also SwarmKit's order of iteration. A list
// never changes after it was read, but it is derived data: copy it before you keep it in saved state.

import type { Kind, Records, Task } from '../model/objects.ts';

export interface Reader {
  get<K extends Kind>(kind: K, id: string): Records[K] | undefined;
  list<K extends Kind>(kind: K): readonly Records[K][];
  /** Looks up the name in the spec, case-insensitively (R-R196). Tasks and nodes have no unique name. */
  findByName<K extends Exclude<Kind, 'task' | 'node'>>(kind: K, name: string): Records[K] | undefined;
  tasksOfService(serviceId: string): readonly Task[];
  tasksOfNode(nodeId: string): readonly Task[];
  /** All tasks, old ones included, of one slot of a replicated service. */
  tasksOfSlot(serviceId: string, slot: number): readonly Task[];
}
