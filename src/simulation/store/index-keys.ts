// The indexes of the store. Each is defined by a function that gives the key of a record.

import type { Kind, Records, Task } from '../model/objects.ts';
import type { Bucket } from './buckets.ts';
import type { Reader } from './reader.ts';

/** Undefined for a record that is not in the index. */
export type KeyOf<R> = (record: R) => string | undefined;

/** Reads one bucket of an index. */
export type LookUp = <K extends Kind>(kind: K, keyOf: KeyOf<Records[K]>, key: string) => Bucket<Records[K]>;

/** Names are compared case-insensitively (R-R196). */
function foldName(name: string): string {
  return name.toLowerCase();
}

const nameOfNamed = (record: Records[Exclude<Kind, 'task' | 'node'>]): string => foldName(record.spec.name);
const noName = () => undefined;

/**
 * The folded name, which no other record of the kind may have, except while a snapshot is restored. Nodes and tasks
 * have no unique name (R-R196).
 */
export const nameOf: { readonly [K in Kind]: KeyOf<Records[K]> } = {
  cluster: nameOfNamed,
  config: nameOfNamed,
  network: nameOfNamed,
  node: noName,
  secret: nameOfNamed,
  service: nameOfNamed,
  task: noName,
  volume: nameOfNamed,
};

/** Puts all records into one bucket. */
const sameKey = () => '';
const serviceOf = (task: Task) => task.serviceId;
/** Tasks without a node are left out: there can be very many, and each would soon be moved. */
const nodeOf = (task: Task) => task.nodeId || undefined;
const slotOf = ({ serviceId, slot }: Pick<Task, 'serviceId' | 'slot'>) => `${serviceId}/${slot}`;

/** The queries of a reader that use an index. */
export function indexQueries(lookUp: LookUp): Omit<Reader, 'get'> {
  return {
    list: (kind) => lookUp(kind, sameKey, ''),
    findByName: (kind, name) => lookUp(kind, nameOf[kind], foldName(name))[0],
    tasksOfService: (serviceId) => lookUp('task', serviceOf, serviceId),
    tasksOfNode: (nodeId) => lookUp('task', nodeOf, nodeId),
    tasksOfSlot: (serviceId, slot) => lookUp('task', slotOf, slotOf({ serviceId, slot })),
  };
}
