// Explains why a task is still preparing: its node is waiting for its own address on one of the task's
// networks, which no docker command shows.

import { exhaustedSubnets } from '../../../simulation/manager/allocator/networks.ts';
import type { AllocatorState } from '../../../simulation/manager/allocator/state.ts';
import type { Task } from '../../../simulation/model/objects.ts';
import { awaitedNetworks } from '../../observe/cause/obstacles.ts';
import { type Message, msg } from '../catalogue/message.ts';
import { type Draft, type PrintedStep, sourceRule } from '../draft.ts';
import { chainOf } from '../explanation.ts';
import { remedyStep } from '../future/steps.ts';
import { testedRemedy } from '../future/trial.ts';
import { causesOf } from '../origins/causes.ts';
import { linkAt } from '../origins/links.ts';
import { list, quantity } from '../phrases.ts';
import type { Change, RunRecord } from '../record.ts';

export function explainUnattached(record: RunRecord, task: Task, last: Change<'task'>): Draft | undefined {
  const node = record.nodeName(task.nodeId);
  const [network] = awaitedNetworks(record.swarm, node, task);
  if (network === undefined) return undefined;
  const name = record.taskName(task);
  const waits = msg('waitsForAttachment', name, node, network.spec.name);
  const links = causesOf(record, last);
  const allocator = record.leader()?.[1].leadership?.reactors?.allocator;
  const subnets = allocator && exhaustedSubnets(allocator, network);
  if (allocator === undefined || subnets === undefined) {
    return {
      subject: name,
      line: msg('sentence', waits),
      chain: chainOf(links),
    };
  }
  const full = linkAt(
    record.present,
    'allocator',
    msg('networkFull', network.spec.name, subnets, holdersOf(allocator, network.id)),
  );
  const advice = scaleDown(record, allocator, task, network.id);
  return {
    subject: name,
    line: msg('noAddressLeft', waits),
    chain: chainOf([...links, full]),
    rule: sourceRule('R-A53', msg('ruleNodeAttachment')),
    ...(advice !== undefined && { youCan: advice }),
  };
}

/** Counts the owners of a network's addresses. */
function holdersOf({ services, tasks, nodes }: AllocatorState, networkId: string): Message {
  const on = (held: Iterable<readonly { readonly networkId: string }[]>) =>
    [...held].filter((addresses) => addresses.some((each) => each.networkId === networkId)).length;
  const counts = [
    [on([...services.values()].map(({ virtualIps }) => virtualIps)), 'service'],
    [on(tasks.values()), 'task'],
    [on(nodes.values()), 'node'],
  ] as const;
  const several = counts.flatMap(([number, what]) => (number === 0 ? [] : [quantity(number, what)]));
  return list([...several, msg('gateway')]);
}

/** Suggests halving the replicas, which frees one address for the node of each remaining task. */
function scaleDown(
  record: RunRecord,
  { tasks }: AllocatorState,
  task: Task,
  networkId: string,
): readonly PrintedStep[] | undefined {
  const service = record.state()?.get('service', task.serviceId);
  if (service?.spec.mode.kind !== 'replicated') return undefined;
  const holders = (record.state()?.tasksOfService(service.id) ?? []).filter(({ id }) =>
    tasks.get(id)?.some((address) => address.networkId === networkId),
  );
  const down = remedyStep(record, service, 'scaleDown', holders.length);
  return testedRemedy(record, [down], { serviceId: service.id });
}
