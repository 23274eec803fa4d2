// Explains why a task is still new: the allocator has not allocated it, and reports that only in its log.
// What is missing may be the task's own address, or something that its service needs.

import type { AllocatorState } from '../../../simulation/manager/allocator/allocator.ts';
import { exhaustedSubnets } from '../../../simulation/manager/allocator/networks.ts';
import { firstDynamicPort, isIngress, lastDynamicPort } from '../../../simulation/manager/allocator/ports.ts';
import { needsIngress } from '../../../simulation/manager/allocator/services.ts';
import { spacesOf } from '../../../simulation/manager/allocator/state.ts';
import { parseSubnet } from '../../../simulation/model/networking/ip.ts';
import { overlap } from '../../../simulation/model/networking/subnets.ts';
import type { Service, Task } from '../../../simulation/model/objects.ts';
import type { NetworkSpec, TaskSpec } from '../../../simulation/model/spec.ts';
import { type Message, msg, type Text } from '../catalogue/message.ts';
import { type Draft, sourceRule } from '../draft.ts';
import { chainOf } from '../explanation.ts';
import { remedyStep } from '../future/steps.ts';
import { type RemedyStep, testedRemedy } from '../future/trial.ts';
import { causesOf } from '../origins/causes.ts';
import { linkAt } from '../origins/links.ts';
import { list, quantity } from '../phrases.ts';
import { type Change, managerOn, type RunRecord } from '../record.ts';

export function explainNew(record: RunRecord, task: Task, last: Change<'task'>): Draft {
  const name = record.taskName(task);
  const links = causesOf(record, last);
  const leader = record.leader();
  const allocator = leader && managerOn(record.world, leader[0])?.leadership?.reactors?.allocator;
  const shortage = allocator && findShortage(record, allocator, task);
  if (shortage === undefined) {
    return {
      subject: name,
      line: msg('notAllocatedYet', name),
      chain: chainOf(links),
      rule: sourceRule('R-A1', msg('ruleAllocator')),
    };
  }
  const advice = testedRemedy(record, [shortage.remedy], { serviceId: task.serviceId });
  const missing = linkAt(record.present, 'allocator', shortage.sentence);
  return {
    subject: name,
    line: msg('allocationBlocked', name, shortage.what),
    chain: chainOf([...links, missing]),
    rule: sourceRule('R-A3', msg('ruleAllocatorRetry')),
    ...(advice !== undefined && { youCan: advice }),
  };
}

/** What the allocator is missing. */
interface Shortage {
  /** A phrase to follow "the allocator has". */
  readonly what: Message;
  readonly sentence: Message;
  readonly remedy?: RemedyStep | undefined;
}

/**
 * What blocks the allocation of a task; undefined if the allocator has not tried yet or nothing is missing.
 */
function findShortage(record: RunRecord, allocator: AllocatorState, task: Task): Shortage | undefined {
  if (!allocator.parkedTasks.has(task.id)) return undefined;
  const service = record.state()?.get('service', task.serviceId);
  const problem = allocator.parkedServices.get(task.serviceId);
  if (service !== undefined && problem !== undefined)
    return serviceShortage(record, allocator, service, problem);
  const name = record.taskName(task);
  // A missing ingress network is the only shortage that does not put the service in `parkedServices` (R-A24).
  if (service !== undefined && needsIngress(service) && allocator.ingressId === '') {
    return {
      what: msg('noIngress', service.spec.name),
      sentence: msg('needsIngress', service.spec.name),
    };
  }
  const full = exhaustedNetworks(record, allocator, networksOf(allocator, task.spec, service));
  if (full.length === 0) return undefined;
  return {
    what: msg('noAddress', quantity(full.length, 'network')),
    sentence: msg('needsAddress', name, list(full)),
  };
}

/** A service without its ports or virtual IPs blocks all its new tasks (R-A1, R-A31). */
function serviceShortage(
  record: RunRecord,
  allocator: AllocatorState,
  service: Service,
  problem: string,
): Shortage {
  const { name } = service.spec;
  const taken = takenPorts(record, allocator, service);
  const [first] = taken;
  if (first !== undefined) {
    return {
      what: msg('portTaken', first.port, name, first.holder),
      sentence: msg('needsPorts', list(taken.map(({ port }) => port)), name, first.holder, first.port),
      remedy: publishFreePorts(record, allocator, service, taken),
    };
  }
  if (problem === 'no bit available') {
    return {
      what: msg('noDynamicPort', name),
      sentence: msg('needsDynamicPort', firstDynamicPort, lastDynamicPort, name),
    };
  }
  const exhausted = exhaustedNetworks(record, allocator, networksOf(allocator, service.spec.task, service));
  return {
    what: msg('noVirtualIp', name),
    sentence: msg('needsVirtualIp', name, list(exhausted)),
  };
}

/** Replaces each port that another service holds with the next free one. */
function publishFreePorts(
  record: RunRecord,
  { services }: AllocatorState,
  service: Service,
  taken: readonly { readonly port: string }[],
): RemedyStep | undefined {
  const held = [...services.values()].flatMap(({ ports }) =>
    ports.map((each) => `${each.protocol}/${each.port}`),
  );
  return remedyStep(
    record,
    service,
    'otherPorts',
    taken.map(({ port }) => port),
    held,
  );
}

/** The fixed ports of a service that other services hold. */
function takenPorts(
  record: RunRecord,
  allocator: AllocatorState,
  service: Service,
): readonly { readonly port: string; readonly holder: string }[] {
  const fixed = (service.spec.endpoint?.ports ?? []).filter(
    (port) => isIngress(port) && port.publishedPort !== 0,
  );
  return fixed.flatMap(({ protocol, publishedPort }) => {
    for (const [id, { ports }] of allocator.services) {
      const holds = ports.some((held) => held.protocol === protocol && held.port === publishedPort);
      const holder = record.state()?.get('service', id)?.spec.name;
      if (id !== service.id && holds && holder !== undefined) {
        return [{ port: `${protocol}/${publishedPort}`, holder }];
      }
    }
    return [];
  });
}

/** The networks on which a task needs an address (R-A8). */
function networksOf(
  allocator: AllocatorState,
  spec: TaskSpec,
  service: Service | undefined,
): readonly string[] {
  const wanted = spec.networks.map(({ target }) => target);
  return service !== undefined && needsIngress(service) ? [allocator.ingressId, ...wanted] : wanted;
}

/** The networks among `networks` that have no free address or no subnet, with their problems. */
function exhaustedNetworks(
  record: RunRecord,
  allocator: AllocatorState,
  networks: readonly string[],
): readonly Text[] {
  return networks.flatMap((id): readonly Text[] => {
    const network = record.state()?.get('network', id);
    if (network === undefined) return [];
    const known = allocator.networks.get(id);
    const { name } = network.spec;
    if (known === undefined) {
      const holder = overlappingNetwork(record, allocator, network.spec);
      return [holder === undefined ? name : msg('withDetail', name, msg('subnetOverlaps', holder))];
    }
    const subnets = exhaustedSubnets(allocator, network);
    return subnets === undefined ? [] : [msg('withDetail', name, subnets)];
  });
}

/** The name of the network with a subnet that overlaps one of the spec. */
function overlappingNetwork(
  record: RunRecord,
  { networks }: AllocatorState,
  { subnets }: NetworkSpec,
): string | undefined {
  const wanted = subnets.flatMap(({ subnet }) => parseSubnet(subnet) ?? []);
  for (const [id, known] of networks) {
    if (spacesOf(known).some(({ subnet }) => wanted.some((each) => overlap(each, subnet))))
      return record.state()?.get('network', id)?.spec.name;
  }
  return undefined;
}
