// Finds the trade-offs of a learner's solution to an exercise, so that the lesson can point them out.
//
// An exercise starts with a broken swarm, which the learner repairs. The lesson player takes a snapshot of
// the swarm (a `Survey`) before the repair and another after it. `tradeOffsOf` compares the two, and returns a
// `TradeOff` for each change that leaves the swarm less safe, less available or more expensive. For example, a
// learner who gets a pending task of `db` running by removing `node.labels.disk==ssd` has solved the
// exercise, with the trade-off `constraint removed`: `db` may then run on a machine without an SSD.
//
// A trade-off is only reported, and never fails the exercise. safeguard.ts finds the changes that do fail it,
// such as lost data. catalogue/en/trade-offs.ts has the sentence that the learner reads for each kind of trade-off.

import { ContainerTracker } from '../../lab/observe/running.ts';
import { effectiveHealthCheck } from '../../simulation/agent/health.ts';
import type { Swarm } from '../../simulation/cluster/swarm.ts';
import { usableConstraints } from '../../simulation/model/constraint.ts';
import { tryParseImage } from '../../simulation/model/images/image.ts';
import type { Node, Service } from '../../simulation/model/objects.ts';
import type { ServiceSpec } from '../../simulation/model/spec.ts';
import { admits } from '../../simulation/sim/firewall.ts';

/** One trade-off of a repair. The `…TradeOffs` functions below define when each kind applies. */
export type TradeOff =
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
  /** The `detectionTime` of the health check before and after the repair, in microseconds. */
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

/**
 * A snapshot of the parts of a swarm that `tradeOffsOf` compares. Node and service records are immutable, so the
 * snapshot needs no copies of them. While no manager runs, it has only the machines and their firewalls.
 */
export interface Survey {
  readonly machines: readonly string[];
  /** The machines whose firewall blocks incoming traffic to unused ports. */
  readonly protectedMachines: readonly string[];
  /** The host names of the Raft members, including members that are down. */
  readonly managers: readonly string[];
  readonly nodes: readonly Node[];
  readonly hasAutolock: boolean;
  readonly services: readonly ServiceSnapshot[];
}

interface ServiceSnapshot {
  readonly service: Service;
  /** The machine of each running container. */
  readonly machines: readonly string[];
}

/** Arbitrary ports that no swarm uses. A firewall that admits one of them counts as wide open. */
const unusedPorts = ['47123/tcp', '47123/udp'];
/** The source address for testing a firewall. It is reserved for documentation, so no rule names it. */
const outsideAddress = '203.0.113.1';

export function surveyOf(swarm: Swarm): Survey {
  const state = swarm.state();
  const machines = swarm.machines.map(({ name }) => name);
  return {
    machines,
    protectedMachines: machines.filter((machine) => blocksUnusedPorts(machine, swarm)),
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

function blocksUnusedPorts(machine: string, { world }: Swarm): boolean {
  const config = world.configOf(machine);
  const address = config.role === 'node' ? config.addr : '';
  return !unusedPorts.some((port) => admits(world.firewallOf(machine), port, outsideAddress, address));
}

/** Lists the trade-offs of a repair. Services are matched by name, and added or removed ones are skipped. */
export function tradeOffsOf(before: Survey, after: Survey): TradeOff[] {
  const serviceTradeOffs = after.services.flatMap((now) => {
    const old = before.services.find(({ service }) => service.spec.name === now.service.spec.name);
    if (old === undefined) return [];
    return [
      ...placementTradeOffs(old, now),
      ...specTradeOffs(old.service, now.service.spec),
      ...portTradeOffs(old.service.spec, now.service.spec),
    ];
  });
  const tradeOffs = [
    ...machineTradeOffs(before, after),
    ...managerTradeOffs(before, after),
    ...nodeTradeOffs(before, after),
    ...serviceTradeOffs,
  ];
  // Two settings can have the same trade-off, such as two published ports with one target port.
  return [...new Map(tradeOffs.map((tradeOff) => [JSON.stringify(tradeOff), tradeOff])).values()];
}

/** Reports each new machine, and each firewall that blocked unused ports and no longer does. */
function* machineTradeOffs(before: Survey, after: Survey): Generator<TradeOff> {
  for (const machine of after.machines) {
    if (!before.machines.includes(machine)) yield { kind: 'machine added', machine };
    if (before.protectedMachines.includes(machine) && !after.protectedMachines.includes(machine))
      yield { kind: 'firewall open', machine };
  }
}

/**
 * Reports that autolock was turned off, that only one of several managers is left, or that there are more.
 */
function* managerTradeOffs(before: Survey, after: Survey): Generator<TradeOff> {
  const [old, now] = [before.managers, after.managers];
  if (before.hasAutolock && !after.hasAutolock) yield { kind: 'autolock off' };
  if (old.length > 1 && now.length === 1) yield { kind: 'single manager' };
  // Report new managers only if the total has grown. Replacing a lost manager is not a trade-off.
  if (now.length <= old.length) return;
  for (const machine of now) if (!old.includes(machine)) yield { kind: 'manager added', machine };
}

/**
 * Reports each worker that took tasks and no longer does, because it is drained, paused, down or removed
 * (`node given up`). Also reports each new node label that a placement constraint refers to: adding
 * `disk=ssd` satisfies the constraint, but does not give the machine an SSD.
 */
function* nodeTradeOffs(before: Survey, after: Survey): Generator<TradeOff> {
  const constraintLabels = before.services
    .flatMap(({ service }) => usableConstraints(service.spec.task.placement.constraints))
    .map(({ label }) => label);
  for (const old of before.nodes) {
    const machine = hostnameOf(old);
    const now = after.nodes.find((node) => hostnameOf(node) === machine && takesTasks(node));
    if (now === undefined && old.role === 'worker' && takesTasks(old))
      yield { kind: 'node given up', machine };
    for (const [key, value] of now?.spec.labels ?? []) {
      if (constraintLabels.includes(key) && !old.spec.labels.some(([oldKey]) => oldKey === key))
        yield { kind: 'label added', machine, label: `${key}=${value}` };
    }
  }
}

/**
 * Reports a removed constraint, replicas that were spread out and have ended up on one machine, and a lifted
 * limit of one replica per node (`replicas may share`).
 */
function* placementTradeOffs(before: ServiceSnapshot, after: ServiceSnapshot): Generator<TradeOff> {
  const { name: service, task } = after.service.spec;
  const [old, now] = [before.service.spec.task.placement, task.placement];
  const remaining = now.constraints.map(withoutSpaces);
  for (const constraint of old.constraints.map(withoutSpaces))
    if (!remaining.includes(constraint)) yield { kind: 'constraint removed', service, constraint };
  const [machine, secondMachine] = new Set(after.machines);
  if (machine !== undefined && secondMachine === undefined && new Set(before.machines).size > 1)
    yield { kind: 'single machine', service, machine };
  if (old.maxReplicas === 1 && now.maxReplicas !== 1) yield { kind: 'replicas may share', service };
  // Without a constraint, the next task may start on a machine that lacks the volume's data. This is reported
  // even if the service had no constraint before the repair either.
  const hasLocalVolume = task.container.mounts.some(
    ({ type, options }) => type === 'volume' && options.length === 0,
  );
  if (hasLocalVolume && now.constraints.length === 0) yield { kind: 'may leave its data', service };
}

/**
 * Reports fewer replicas, removed reservations, an update order that is no longer `start-first`, a slower
 * health check, and an image without a digest if the old spec or its rollback spec had one.
 */
function* specTradeOffs({ spec: old, previousSpec = old }: Service, now: ServiceSpec): Generator<TradeOff> {
  const service = now.name;
  if (
    old.mode.kind === 'replicated' &&
    now.mode.kind === 'replicated' &&
    now.mode.replicas < old.mode.replicas
  )
    yield { kind: 'fewer replicas', service };
  if (hasReservations(old) && !hasReservations(now)) yield { kind: 'reservation removed', service };
  if (old.update?.order === 'start-first' && now.update?.order !== 'start-first')
    yield { kind: 'stop first', service };
  if ([old, previousSpec].some(hasDigest) && !hasDigest(now)) yield { kind: 'no digest', service };
  const [from, to] = [detectionTime(old), detectionTime(now)];
  if (from !== undefined && to !== undefined && to > from) yield { kind: 'slower check', service, from, to };
}

/**
 * Reports each newly published port, and each port that has switched between host mode and the routing mesh.
 */
function* portTradeOffs(old: ServiceSpec, now: ServiceSpec): Generator<TradeOff> {
  for (const { targetPort: port, publishMode } of now.endpoint?.ports ?? []) {
    const oldPort = old.endpoint?.ports.find(({ targetPort }) => targetPort === port);
    if (oldPort === undefined) yield { kind: 'port published', service: now.name, port };
    else if (oldPort.publishMode !== publishMode)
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

function hasReservations({ task: { reservations } }: ServiceSpec): boolean {
  return reservations.memoryBytes > 0 || reservations.nanoCpus > 0;
}

function hasDigest({ task }: ServiceSpec): boolean {
  return tryParseImage(task.container.image)?.digest !== undefined;
}

/** Microseconds until the service's health check marks a dead program unhealthy: interval × retries. */
function detectionTime({ task }: ServiceSpec): number | undefined {
  const check = effectiveHealthCheck(task.container.healthCheck, undefined);
  return check && check.interval * check.retries;
}
