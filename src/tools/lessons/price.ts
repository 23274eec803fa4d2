// What a repair has given up to reach its goal. Unlike damage, a price does not keep the repair from counting.

import { ContainerTracker } from '../../lab/observe/running.ts';
import { effectiveHealthCheck } from '../../simulation/agent/health.ts';
import type { Swarm } from '../../simulation/cluster/swarm.ts';
import { usableConstraints } from '../../simulation/model/constraint.ts';
import { tryParseImage } from '../../simulation/model/images/image.ts';
import type { Node, Service } from '../../simulation/model/objects.ts';
import type { ServiceSpec } from '../../simulation/model/spec.ts';
import { admits } from '../../simulation/sim/firewall.ts';

export type Price =
  | { readonly kind: 'autolock off' | 'single manager' }
  | {
      readonly kind: 'firewall open' | 'machine added' | 'node given up' | 'manager added';
      readonly machine: string;
    }
  | { readonly kind: 'label added'; readonly machine: string; readonly label: string }
  | { readonly kind: 'constraint removed'; readonly service: string; readonly constraint: string }
  | { readonly kind: 'single machine'; readonly service: string; readonly machine: string }
  | {
      readonly kind: 'port published' | 'host port' | 'mesh port';
      readonly service: string;
      readonly port: number;
    }
  /** Durations in microseconds. */
  | { readonly kind: 'slower check'; readonly service: string; readonly from: number; readonly to: number }
  | {
      readonly kind:
        | 'fewer replicas'
        | 'reservation removed'
        | 'replicas may share'
        | 'stop first'
        | 'no digest'
        | 'may leave its data';
      readonly service: string;
    };

/** What a repair is compared by. The records of the store are frozen, so it does not change with the swarm. */
export interface Survey {
  readonly machines: readonly string[];
  /** The machines whose firewall drops traffic that nobody has asked for. */
  readonly protectedMachines: readonly string[];
  /** The members of the Raft group. */
  readonly managers: readonly string[];
  readonly nodes: readonly Node[];
  readonly hasAutolock: boolean;
  readonly services: readonly RunningService[];
}

interface RunningService {
  readonly service: Service;
  /** The machine of each running container. */
  readonly machines: readonly string[];
}

/** Ports that no swarm needs. A firewall that admits one of them has been opened wide. */
const unusedPorts = ['47123/tcp', '47123/udp'];
/** An address that is reserved for documentation, so no rule names it. */
const stranger = '203.0.113.1';

export function surveyOf(swarm: Swarm): Survey {
  const state = swarm.state();
  const machines = swarm.machines.map(({ name }) => name);
  return {
    machines,
    protectedMachines: machines.filter((machine) => isProtected(machine, swarm)),
    managers: [...(swarm.managers()[0]?.[1].members.values() ?? [])].map(({ host }) => host),
    nodes: [...(state?.list('node') ?? [])],
    hasAutolock: state?.list('cluster').some(({ spec }) => spec.autoLock) === true,
    services: (state?.list('service') ?? []).map((service) => ({
      service,
      machines: ContainerTracker.of(swarm)
        .list(service.spec.name)
        .map(({ machine }) => machine),
    })),
  };
}

function isProtected(machine: string, { world }: Swarm): boolean {
  const config = world.configOf(machine);
  const address = config.role === 'node' ? config.addr : '';
  return !unusedPorts.some((port) => admits(world.firewallOf(machine), port, stranger, address));
}

export function pricesOf(before: Survey, after: Survey): Price[] {
  const ofServices = after.services.flatMap((now) => {
    const old = before.services.find(({ service }) => service.spec.name === now.service.spec.name);
    if (old === undefined) return [];
    return [
      ...placementPrices(old, now),
      ...specPrices(old.service, now.service.spec),
      ...portPrices(old.service.spec, now.service.spec),
    ];
  });
  return [
    ...machinePrices(before, after),
    ...managerPrices(before, after),
    ...nodePrices(before, after),
    ...ofServices,
  ];
}

function* machinePrices(before: Survey, after: Survey): Generator<Price> {
  for (const machine of after.machines) {
    if (!before.machines.includes(machine)) yield { kind: 'machine added', machine };
    if (before.protectedMachines.includes(machine) && !after.protectedMachines.includes(machine))
      yield { kind: 'firewall open', machine };
  }
}

function* managerPrices(before: Survey, after: Survey): Generator<Price> {
  const [old, now] = [before.managers, after.managers];
  if (before.hasAutolock && !after.hasAutolock) yield { kind: 'autolock off' };
  if (old.length > 1 && now.length === 1) yield { kind: 'single manager' };
  // Managers that replace lost ones cost nothing.
  if (now.length <= old.length) return;
  for (const machine of now) if (!old.includes(machine)) yield { kind: 'manager added', machine };
}

function* nodePrices(before: Survey, after: Survey): Generator<Price> {
  const wantedLabels = before.services
    .flatMap(({ service }) => usableConstraints(service.spec.task.placement.constraints))
    .map(({ label }) => label);
  for (const old of before.nodes) {
    const machine = hostnameOf(old);
    const now = after.nodes.find((node) => hostnameOf(node) === machine && takesTasks(node));
    if (now === undefined && old.role === 'worker' && takesTasks(old))
      yield { kind: 'node given up', machine };
    for (const [key, value] of now?.spec.labels ?? []) {
      if (wantedLabels.includes(key) && !old.spec.labels.some(([known]) => known === key))
        yield { kind: 'label added', machine, label: `${key}=${value}` };
    }
  }
}

function* placementPrices(before: RunningService, after: RunningService): Generator<Price> {
  const { name: service, task } = after.service.spec;
  const [old, now] = [before.service.spec.task.placement, task.placement];
  const kept = now.constraints.map(withoutSpaces);
  for (const constraint of old.constraints.map(withoutSpaces))
    if (!kept.includes(constraint)) yield { kind: 'constraint removed', service, constraint };
  const [machine, other] = new Set(after.machines);
  if (machine !== undefined && other === undefined && new Set(before.machines).size > 1)
    yield { kind: 'single machine', service, machine };
  if (old.maxReplicas === 1 && now.maxReplicas !== 1) yield { kind: 'replicas may share', service };
  const hasLocalVolume = task.container.mounts.some(
    ({ type, options }) => type === 'volume' && options.length === 0,
  );
  if (hasLocalVolume && now.constraints.length === 0) yield { kind: 'may leave its data', service };
}

function* specPrices({ spec: old, previousSpec = old }: Service, now: ServiceSpec): Generator<Price> {
  const service = now.name;
  if (
    old.mode.kind === 'replicated' &&
    now.mode.kind === 'replicated' &&
    now.mode.replicas < old.mode.replicas
  )
    yield { kind: 'fewer replicas', service };
  if (reserves(old) && !reserves(now)) yield { kind: 'reservation removed', service };
  if (old.update?.order === 'start-first' && now.update?.order !== 'start-first')
    yield { kind: 'stop first', service };
  if ([old, previousSpec].some(hasDigest) && !hasDigest(now)) yield { kind: 'no digest', service };
  const [from, to] = [detectionTime(old), detectionTime(now)];
  if (from !== undefined && to !== undefined && to > from) yield { kind: 'slower check', service, from, to };
}

function* portPrices(old: ServiceSpec, now: ServiceSpec): Generator<Price> {
  for (const { targetPort: port, publishMode } of now.endpoint?.ports ?? []) {
    const known = old.endpoint?.ports.find(({ targetPort }) => targetPort === port);
    if (known === undefined) yield { kind: 'port published', service: now.name, port };
    else if (known.publishMode !== publishMode)
      yield { kind: publishMode === 'host' ? 'host port' : 'mesh port', service: now.name, port };
  }
}

function hostnameOf({ description }: Node): string {
  return description?.hostname ?? '';
}

function takesTasks({ spec, status }: Node): boolean {
  return spec.availability === 'active' && status.state !== 'down';
}

function withoutSpaces(text: string): string {
  return text.replaceAll(' ', '');
}

function reserves({ task: { reservations } }: ServiceSpec): boolean {
  return reservations.memoryBytes > 0 || reservations.nanoCpus > 0;
}

function hasDigest({ task }: ServiceSpec): boolean {
  return tryParseImage(task.container.image)?.digest !== undefined;
}

/** How long the service's health check takes to give up a program that has stopped answering. */
function detectionTime({ task }: ServiceSpec): number | undefined {
  const check = effectiveHealthCheck(task.container.healthCheck, undefined);
  return check && check.interval * check.retries;
}
