// Allocation of tasks, from new to pending: a task gets its networks, an address on each, and a copy of its
// service's endpoint (R-A1 to R-A8).

import { lookupLabel } from '../../model/labels.ts';
import { isNodeLocal } from '../../model/networking/network.ts';
import type { NetworkAttachment, Service, Task } from '../../model/objects.ts';
import { isTerminal, TaskState } from '../../model/state.ts';
import { predefinedLabel } from '../../model/validate.ts';
import type { Transaction } from '../../store/transaction.ts';
import { freeAddresses, takeAddressOn } from './networks.ts';
import { isServiceAllocated, needsIngress } from './services.ts';
import type { AllocatorState, HeldAddress } from './state.ts';

/** The network driver option that sets the MTU. */
const mtuOption = 'com.docker.network.driver.mtu';

/** The message of a task that waits for the scheduler. */
const pendingMessage = 'pending task scheduling';

/** Claims the addresses that a task has according to the store, unless it has ended (R-A7). */
export function restoreTask(state: AllocatorState, task: Task): void {
  if (isTerminal(task.status.state)) return;
  const held = task.networks.flatMap(({ networkId, addresses }) =>
    addresses.flatMap((addr) => takeAddressOn(state, networkId, addr) ?? []),
  );
  if (held.length > 0) state.tasks.set(task.id, held);
}

/**
 * Allocates a new task and makes it pending.
 * @returns the error as SwarmKit logs it; undefined when the task is pending or its service is gone
 */
export function allocateTask(state: AllocatorState, task: Task, tx: Transaction): string | undefined {
  if (task.status.state >= TaskState.Pending) return undefined;
  const service = task.serviceId === '' ? undefined : tx.get('service', task.serviceId);
  if (task.serviceId !== '') {
    // SwarmKit logs this, and tries again only at the next event of the task (R-A5).
    if (service === undefined) return undefined;
    if (!isServiceAllocated(state, service)) {
      return `service ${service.id} to which task ${task.id} belongs has pending allocations`;
    }
  }
  const networks = attach(state, task, service, tx);
  if (typeof networks === 'string') return networks;
  const endpoint = service?.endpoint;
  const status = { state: TaskState.Pending, timestamp: tx.now, message: pendingMessage, err: '' };
  tx.assign('task', task.id, { networks, status, ...(endpoint && { endpoint }) });
  return undefined;
}

/**
 * Frees the addresses of a task that has ended or is gone (R-A6).
 * @returns false when it had none
 */
export function freeTask(state: AllocatorState, taskId: string): boolean {
  const held = state.tasks.get(taskId);
  if (held === undefined) return false;
  freeAddresses(state, held);
  state.tasks.delete(taskId);
  return true;
}

/** Takes an address on each network of the task, or on none of them. */
function attach(
  state: AllocatorState,
  task: Task,
  service: Service | undefined,
  tx: Transaction,
): readonly NetworkAttachment[] | string {
  // An earlier leader wrote the networks but not the status.
  if (state.tasks.has(task.id)) return task.networks;
  const attachments = task.networks.length > 0 ? task.networks : networksOf(state, task, service, tx);
  const held: HeldAddress[] = [];
  const networks: NetworkAttachment[] = [];
  let problem: string | undefined;
  for (const { networkId, addresses: requested, aliases } of attachments) {
    const network = tx.get('network', networkId);
    if (network === undefined) problem = `failed to retrieve network ${networkId}`;
    else if (!state.networks.has(networkId)) {
      problem = `network ${networkId} attached to task ${task.id} not allocated yet`;
    }
    if (network === undefined || problem !== undefined) break;
    const address = takeAddressOn(state, networkId, requested[0] ?? '');
    if (address === undefined) {
      problem = 'could not find an available IP';
      break;
    }
    if (address.addr !== '') held.push(address);
    const { name, labels, options = [] } = network.spec;
    const isPredefined = lookupLabel(labels, predefinedLabel) !== undefined;
    const mtu = Number(lookupLabel(options, mtuOption));
    networks.push({
      networkId,
      name,
      ...(mtu > 0 && { mtu }),
      ...(isNodeLocal(network.spec) && !isPredefined && { nodeLocal: network }),
      addresses: address.addr === '' ? [] : [address.addr],
      aliases,
    });
  }
  if (problem !== undefined) {
    freeAddresses(state, held);
    return problem;
  }
  if (held.length > 0) state.tasks.set(task.id, held);
  return networks;
}

/**
 * The networks of a task: ingress if its service publishes ports there, then those of the spec that exist in
 * the store (R-A8).
 */
function networksOf(
  state: AllocatorState,
  task: Task,
  service: Service | undefined,
  tx: Transaction,
): readonly NetworkAttachment[] {
  const networks: NetworkAttachment[] = [];
  if (service !== undefined && needsIngress(service) && state.ingressId !== '') {
    networks.push({ networkId: state.ingressId, addresses: [], aliases: [] });
  }
  for (const { target, aliases } of task.spec.networks) {
    if (tx.get('network', target) !== undefined) networks.push({ networkId: target, addresses: [], aliases });
  }
  return networks;
}
