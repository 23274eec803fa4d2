// The remedies that change machines or the swarm rather than a service (remedies.ts has those for services). A report
// applies such a change to the user's test, while `lab explain` and the stack check print commands.

import type { LoadBalancerConfig } from '../../simulation/cluster/traffic/load-balancer.ts';
import { graceNormal } from '../../simulation/manager/dispatcher/nodes.ts';
import { meetsConstraints } from '../../simulation/manager/orchestrator/placement.ts';
import { usableConstraints } from '../../simulation/model/constraint.ts';
import { lookupLabel } from '../../simulation/model/labels.ts';
import type { Node } from '../../simulation/model/objects.ts';
import type { ClusterSpec, Labels, ServiceSpec } from '../../simulation/model/spec.ts';
import { timeText } from '../base/time.ts';
import { listOf } from '../base/wording.ts';
import { balancerInterval } from '../observe/outages/waits.ts';
import { nextName } from './values.ts';

export const withoutAutolock = {
  setting: 'autolock',
  text: 'turn autolock off (docker swarm update --autolock=false)',
  swarm: (spec: ClusterSpec): ClusterSpec => ({ ...spec, autoLock: false }),
  drawback:
    'leaves the key to the secrets on the disks of the managers: to keep it on, unlock each manager after a restart',
};

export const heartbeatPeriod = (period: number) => ({
  setting: 'heartbeat period',
  text: `shorten the heartbeat period (docker swarm update --dispatcher-heartbeat ${timeText(period)})`,
  swarm: (spec: ClusterSpec): ClusterSpec => ({
    ...spec,
    dispatcherHeartbeat: Math.min(period, spec.dispatcherHeartbeat),
  }),
  drawback: `replaces the tasks of a node that is silent for ${timeText(graceNormal * period)}`,
});

export const balancerChecks = (interval: number) => ({
  setting: balancerInterval,
  text: `let the load balancer check more often (${balancerInterval} ${timeText(interval)})`,
  balancer: (config: LoadBalancerConfig): LoadBalancerConfig => ({
    ...config,
    checkEvery: Math.min(interval, config.checkEvery),
  }),
});

/** The next odd number of managers, which tolerates one more loss. Undefined beyond five. */
export function moreManagers(
  present: number,
): { readonly managers: number; readonly drawback: string } | undefined {
  const managers = present + 1 + (present % 2);
  return managers > 5 ? undefined : { managers, drawback: 'gives further machines all secrets of the swarm' };
}

/** The remedy that copies a bind mount's source to each machine that may run the service. Undefined if all have it. */
export function pathCopy(
  { name, task }: ServiceSpec,
  path: string,
  holders: readonly string[],
  nodes: readonly Node[],
) {
  const machines = nodes
    .filter((node) => meetsConstraints(task.placement.constraints, node))
    .flatMap(({ description }) => description?.hostname ?? [])
    .filter((machine) => !holders.includes(machine));
  if (machines.length === 0) return undefined;
  return {
    machines,
    text: `copy ${path} to ${machines.length > 4 ? `each machine that may run ${name}` : listOf(machines)}`,
    drawback: 'you must repeat for each change and each new machine, unless you use a config',
    inputs: machines.map((host) => pathInput(host, path)),
  };
}

/** The world input that creates a path on a machine, which simulates the user's copying. */
export function pathInput(host: string, name: string) {
  return {
    kind: 'command',
    host,
    body: { kind: 'node.make-volume', name, options: [], labels: [] },
  } as const;
}

/** The node labels that the constraints ask for. A remedy gives them to a machine. */
export function requiredLabels({ task }: ServiceSpec): Labels {
  return usableConstraints(task.placement.constraints)
    .filter(({ field, operator }) => field === 'node label' && operator === '==')
    .map(({ label, value }) => [label, value] as const);
}

/** The values that nodes have for a required label, as `key=value`, if no node has the required value. */
export function otherValues(spec: ServiceSpec, nodes: readonly Node[]): readonly string[] {
  return requiredLabels(spec).flatMap(([key, required]) => {
    const values = new Set(nodes.flatMap((node) => lookupLabel(node.spec.labels, key) ?? []));
    return values.has(required) ? [] : [...values].map((value) => `${key}=${value}`);
  });
}

/** Whether a label names hardware, and so cannot go on just any machine. */
export function namesHardware(labels: Labels): boolean {
  const hardware =
    /(?:^|[^a-z])(?:[cgt]pus?|cuda|nvidia|ssd|hdd|nvme|disk|arch|ram|mem(?:ory)?)(?:$|[^a-z])/i;
  return labels.flat().some((word) => hardware.test(word));
}

/** False if a constraint names a machine that exists, or keeps the service on the managers. */
export function mayUseNewWorker({ task }: ServiceSpec, nodes: readonly Node[]): boolean {
  return !task.placement.constraints.some((written) =>
    usableConstraints([written]).some(({ field, operator, value }) => {
      if (field === 'role') return (operator === '==') === (value === 'manager');
      const namesMachine = operator === '==' && (field === 'hostname' || field === 'id');
      return namesMachine && nodes.some((node) => meetsConstraints([written], node));
    }),
  );
}

/** The host name of a node, or its ID if the machine has joined twice, because Docker rejects an ambiguous name. */
export function nodeArgument({ id, description }: Node, nodes: readonly Node[]): string {
  const alike = nodes.filter((each) => each.description?.hostname === description?.hostname);
  return alike.length > 1 ? id : (description?.hostname ?? id);
}

/** Proposes a new name if a deploy failed because Docker cannot change a secret's or config's content. */
export function renamedFile(
  error: string,
): { readonly kind: 'secret' | 'config'; readonly name: string; readonly next: string } | undefined {
  const [, kind, name = ''] =
    /failed to update (secret|config) (\S+): .*only updates to Labels are allowed/.exec(error) ?? [];
  return kind === 'secret' || kind === 'config' ? { kind, name, next: nextName(name) } : undefined;
}
