// Explains why a task is still preparing: its node is waiting for its own address on one of the task's
// networks, which no docker command shows.

import { attachmentTimeout, missingAttachments } from '../agent/task.ts';
import { isFull } from '../manager/allocator/addresses.ts';
import type { AllocatorState } from '../manager/allocator/state.ts';
import type { Network, Task } from '../model/objects.ts';
import { TaskState } from '../model/state.ts';
import { changeService, runsMoreSlots, verifiedAdvice } from './advice.ts';
import { causesOf } from './causes.ts';
import { chainOf, count, type Explanation, type ExplanationLink, listOf, seconds } from './explanation.ts';
import type { Change, RunRecord } from './record.ts';

/** The network on which the task's node is waiting for an address, if any. */
export function awaitedNetwork(record: RunRecord, task: Task): Network | undefined {
  const state = record.world.stateOf(record.nodeName(task.nodeId));
  const agent = state?.role === 'node' ? state.agent : undefined;
  const local = agent?.tasks.get(task.id);
  if (agent === undefined || local?.unattachedSince === undefined) return undefined;
  if (local.task.status.state !== TaskState.Preparing) return undefined;
  const [first] = missingAttachments(agent, local.task);
  return first && record.state()?.get('network', first.networkId);
}

export function explainUnattached(
  record: RunRecord,
  task: Task,
  last: Change<'task'>,
): Explanation | undefined {
  const network = awaitedNetwork(record, task);
  if (network === undefined) return undefined;
  const name = record.taskName(task);
  const node = record.nodeName(task.nodeId);
  const waits = `${name} is preparing: ${node} waits for an address on ${network.spec.name}`;
  const links = causesOf(record, last);
  const allocator = record.leader()?.[1].leadership?.reactors?.allocator;
  const space = allocator?.networks.get(network.id)?.space;
  if (allocator === undefined || space === undefined || !isFull(space)) {
    return {
      subject: name,
      line: `${waits}.`,
      chain: chainOf(links),
      next: 'The allocator gives it one, and the dispatcher tells it.',
    };
  }
  const full: ExplanationLink = {
    at: record.world.now,
    actor: 'allocator',
    sentence: `The allocator has no address left on ${network.spec.name} (${network.ipam?.subnet}): ${holdersOf(allocator, network.id)} have them.`,
    facts: {},
    event: record.last.seq,
  };
  const advice = scaleDown(record, allocator, task, network.id);
  return {
    subject: name,
    line: `${waits}, where none is left.`,
    chain: chainOf([...links, full]),
    rule: {
      text: 'A node needs an address of its own on each overlay network of its tasks.',
      tag: 'src',
      reference: 'R-A53',
    },
    next: `The agent of ${node} rejects ${name} when it has waited for ${seconds(attachmentTimeout, 0)}.`,
    ...(advice !== undefined && { youCan: advice }),
  };
}

/** Counts the owners of a network's addresses. */
function holdersOf({ services, tasks, nodes }: AllocatorState, networkId: string): string {
  const on = (held: Iterable<readonly { readonly networkId: string }[]>) =>
    [...held].filter((addresses) => addresses.some((each) => each.networkId === networkId)).length;
  const counts = [
    [on([...services.values()].map(({ virtualIps }) => virtualIps)), 'service'],
    [on(tasks.values()), 'task'],
    [on(nodes.values()), 'node'],
  ] as const;
  const several = counts.flatMap(([number, what]) => (number === 0 ? [] : [count(number, what)]));
  return listOf([...several, 'the gateway']);
}

/** Suggests halving the replicas, which frees one address for the node of each remaining task. */
function scaleDown(
  record: RunRecord,
  { tasks }: AllocatorState,
  task: Task,
  networkId: string,
): string | undefined {
  const service = record.state()?.get('service', task.serviceId);
  if (service?.spec.mode.kind !== 'replicated') return undefined;
  const holders = (record.state()?.tasksOfService(service.id) ?? []).filter(({ id }) =>
    tasks.get(id)?.some((address) => address.networkId === networkId),
  );
  const replicas = Math.floor(holders.length / 2);
  if (replicas === 0) return undefined;
  const { name } = service.spec;
  const down = changeService(
    record,
    `Scale ${name} down with docker service scale ${name}=${replicas}.`,
    service,
    (spec) => ({
      ...spec,
      mode: { kind: 'replicated', replicas },
    }),
  );
  return down && verifiedAdvice(record, [down], runsMoreSlots(record, service.id));
}
