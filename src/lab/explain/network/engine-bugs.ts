// Explains the Docker Engine 28.x bugs that affect a node: its load balancer does not pick up changes to a
// service's ports or aliases.

import { backendsOf } from '../../../simulation/agent/network/balancers.ts';
import type { Balancer } from '../../../simulation/agent/network/state.ts';
import type { SwarmWorld } from '../../../simulation/cluster/types.ts';
import type { Service, Task } from '../../../simulation/model/objects.ts';
import { TaskState } from '../../../simulation/model/state.ts';
import { compareStrings } from '../../base/wording.ts';
import { msg } from '../catalogue/message.ts';
import { causesOf } from '../causes/causes.ts';
import type { CitedRule, Diagnosis } from '../diagnosis.ts';
import { chainOf } from '../explanation.ts';
import { forceUpdate, verifiedAdvice } from '../future/advice.ts';
import { list } from '../phrases.ts';
import { type RunRecord, stateOf } from '../record.ts';

/** What is stale in the load balancers, and on which hosts. */
interface EngineBug {
  readonly what: 'ports' | 'aliases';
  readonly hosts: readonly string[];
}

/** Returns undefined if every node's load balancer is up to date for the service. */
export function explainEngineBug(record: RunRecord, service: Service): Diagnosis | undefined {
  const bug = findBug(record.world, service);
  if (bug === undefined) return undefined;
  const { name } = service.spec;
  const { what, hosts } = bug;
  const changed = record
    .changesOf('service')
    .findLast(
      ({ event }) =>
        event.id === service.id && event.action === 'update' && event.before.spec !== event.after.spec,
    );
  const { at, seq } = record.last;
  const force = forceUpdate(
    record,
    { text: msg('workAroundBug'), command: `docker service update --force ${name}` },
    service,
  );
  const advice = force && verifiedAdvice(record, [force], (world) => findBug(world, service)?.what !== what);
  return {
    subject: name,
    line: msg('engineBug', what, name, list([...hosts].sort(compareStrings), 3)),
    chain: chainOf([
      ...(changed === undefined ? [] : causesOf(record, changed)),
      {
        at,
        actor: 'load balancer',
        sentence: msg('loadBalancerStale', hosts[0] ?? '', what, name),
        facts: { nodes: hosts.length },
        event: seq,
      },
    ]),
    rule: rules[what],
    ifQuiet: msg(what === 'ports' ? 'untilAnotherTask' : 'untilNoTask'),
    ...(advice !== undefined && { youCan: advice }),
  };
}

const rules: { readonly [What in EngineBug['what']]: CitedRule } = {
  ports: {
    text: msg('ruleStalePorts'),
    tag: 'src',
    reference: 'R-N8',
  },
  aliases: {
    text: msg('ruleStaleAliases'),
    tag: 'src',
    reference: 'R-N9',
  },
};

function findBug(world: SwarmWorld, { id }: Service): EngineBug | undefined {
  const tasks = (stateOf(world)?.tasksOfService(id) ?? []).filter(
    ({ desiredState, status }) => desiredState <= TaskState.Running && status.state === TaskState.Running,
  );
  const closed: string[] = [];
  const misnamed: string[] = [];
  for (const host of world.hostNames()) {
    const state = world.stateOf(host);
    if (state?.role !== 'node' || state.agent === undefined) continue;
    const { network } = state.agent;
    for (const balancer of network.balancers.values()) {
      if (balancer.serviceId !== id || balancer.virtualIp === '') continue;
      const backends = backendsOf(network, balancer);
      const current = tasks.filter((task) => backends.has(task.id));
      if (current.length > 0 && !balancer.programmed) closed.push(host);
      else if (current.some((task) => !hasAliases(balancer, task))) misnamed.push(host);
    }
  }
  if (closed.length > 0) return { what: 'ports', hosts: [...new Set(closed)] };
  return misnamed.length > 0 ? { what: 'aliases', hosts: [...new Set(misnamed)] } : undefined;
}

function hasAliases({ aliases, networkId }: Balancer, { networks }: Task): boolean {
  const wanted = networks.find((network) => network.networkId === networkId)?.aliases ?? [];
  return wanted.length === aliases.length && wanted.every((alias) => aliases.includes(alias));
}
