// The resource API: nodes attach standalone containers to overlay networks. An attachment is a task without a
// service, which holds an address (SwarmKit: manager/resourceapi/allocator.go).

import type { ResourceCall } from '../../model/calls.ts';
import { containerSpec, taskSpec } from '../../model/defaults.ts';
import { CallFailure } from '../../model/failure.ts';
import { TaskState } from '../../model/state.ts';
import type { Transaction } from '../../store/transaction.ts';

type CallOf<Method> = Extract<ResourceCall, { readonly method: Method }>;

/** Creates the attachment task with the ID `id`. */
export function attachNetwork(
  tx: Transaction,
  id: string,
  { nodeId, containerId, target, address }: CallOf<'network.attach'>,
): string {
  const network = tx.get('network', target) ?? tx.findByName('network', target);
  if (network === undefined) throw new CallFailure('NotFound', `network ${target} not found`);
  if (!network.spec.attachable) {
    throw new CallFailure('PermissionDenied', `network ${target} not manually attachable`);
  }
  const unnamed = { name: '', labels: [] };
  return tx.create('task', {
    id,
    annotations: unnamed,
    serviceAnnotations: unnamed,
    serviceId: '',
    slot: 0,
    nodeId,
    spec: taskSpec({
      container: containerSpec({ image: '' }),
      attachment: containerId,
      networks: [{ target: network.id, aliases: [] }],
    }),
    desiredState: TaskState.Running,
    status: { state: TaskState.New, timestamp: tx.now, message: 'created', err: '' },
    networks: address === undefined ? [] : [{ networkId: network.id, addresses: [address], aliases: [] }],
    assignedGenericResources: [],
  }).id;
}

export function detachNetwork(tx: Transaction, { nodeId, taskId }: CallOf<'network.detach'>): string {
  const task = tx.get('task', taskId);
  if (task === undefined) throw new CallFailure('NotFound', `attachment ${taskId} not found`);
  if (task.nodeId !== nodeId) {
    throw new CallFailure('PermissionDenied', `attachment ${taskId} doesn't belong to this node`);
  }
  tx.remove('task', taskId);
  return taskId;
}
