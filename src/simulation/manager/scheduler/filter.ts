// The scheduler's filter pipeline: which nodes can take a task, the rejection counters, and the error message
// built from them (R-S24, R-S31).

import { type Constraint, matches, usableConstraints } from '../../model/constraint.ts';
import type { NodeDescription, Task } from '../../model/objects.ts';
import type { Platform, Resources } from '../../model/spec.ts';
import type { Reader } from '../../store/reader.ts';
import { hasEnough } from './generic.ts';
import { activeOf, hostPortsOf, type NodeInfo } from './nodes.ts';
import { hasVolume, type VolumeDemand, type Volumes, volumeDemandOf } from './volumes.ts';

/** The filters in pipeline order. */
export const filterNames = [
  'ready',
  'resources',
  'plugins',
  'constraints',
  'platform',
  'host ports',
  'max replicas',
  'volumes',
] as const;
export type FilterName = (typeof filterNames)[number];

/**
 * A task's requirements on a node, computed once for each group. An undefined or empty field disables its
 * filter.
 */
export interface Demand {
  readonly serviceId: string;
  /** Undefined when the task reserves nothing; then it even fits on a node with negative free resources. */
  readonly reservations: Resources | undefined;
  readonly plugins: PluginDemand | undefined;
  /** Empty when the task has none, or when one of them has a syntax error. */
  readonly constraints: readonly Constraint[];
  readonly platforms: readonly Platform[];
  readonly hostPorts: readonly string[];
  /** 0 = no limit. */
  readonly maxReplicas: number;
  readonly volumes: VolumeDemand | undefined;
  /** The active filters whose result can change with the tasks on a node. */
  readonly changing: readonly FilterName[];
}

interface PluginDemand {
  readonly volumeDrivers: readonly string[];
  readonly networkDrivers: readonly string[];
  /** Empty when any will do. */
  readonly logDriver: string;
}

/**
 * For each filter, how many nodes it was the first to reject since a node last passed all filters (R-S24).
 */
export type Tally = Map<FilterName, number>;

/**
 * Computes the requirements of `task`. The store provides the drivers of its networks. `volumes` are those
 * that the scheduler knows; by default they are loaded from the store, as by a new leader.
 */
export function demandOf(task: Task, store: Reader, volumes?: Volumes): Demand {
  const { reservations, placement } = task.spec;
  const reserves =
    reservations.nanoCpus !== 0 || reservations.memoryBytes !== 0 || reservations.generic.length > 0;
  const hostPorts = hostPortsOf(task);
  const volumeDemand = volumeDemandOf(task, store, volumes);
  const changing: FilterName[] = [];
  if (reserves) changing.push('resources');
  if (hostPorts.length > 0) changing.push('host ports');
  if (placement.maxReplicas !== 0) changing.push('max replicas');
  if (volumeDemand !== undefined) changing.push('volumes');
  return {
    serviceId: task.serviceId,
    reservations: reserves ? reservations : undefined,
    plugins: pluginDemandOf(task, store),
    constraints: usableConstraints(placement.constraints),
    platforms: placement.platforms,
    hostPorts,
    maxReplicas: placement.maxReplicas,
    volumes: volumeDemand,
    changing,
  };
}

export function countRejections(tally: Tally, filter: FilterName, nodes: number): void {
  tally.set(filter, (tally.get(filter) ?? 0) + nodes);
}

/** Runs the pipeline, and returns the first filter that rejects the node; undefined if it can take the task. */
export function firstRejection(demand: Demand, info: NodeInfo): FilterName | undefined {
  for (const filter of filterNames) if (!accepts(filter, demand, info)) return filter;
  return undefined;
}

/**
 * Like `firstRejection`, for a node that has passed in this pass already: only the filters whose result
 * depends on the tasks on the node run again.
 */
export function laterRejection(demand: Demand, info: NodeInfo): FilterName | undefined {
  for (const filter of demand.changing) if (!accepts(filter, demand, info)) return filter;
  return undefined;
}

/**
 * Whether the node passes the static filters, which do not depend on the tasks on the node. Two demands with
 * the same `staticFilterKey` get the same results.
 */
export function passesStaticFilters(demand: Demand, info: NodeInfo): boolean {
  for (const filter of staticFilters) if (!accepts(filter, demand, info)) return false;
  return true;
}

const staticFilters: readonly FilterName[] = ['ready', 'plugins', 'constraints', 'platform'];

export function staticFilterKey({ plugins, constraints, platforms }: Demand): string {
  // No key or value of a constraint contains a `=`, and no key contains a space, so the parts cannot be
  // confused.
  let key = plugins === undefined && platforms.length === 0 ? '' : JSON.stringify([plugins, platforms]);
  for (const constraint of constraints) key += `${constraint.key}${constraint.operator}${constraint.value}\n`;
  return key;
}

/** Every filter that rejects the node, in pipeline order; `firstRejection` gives only the first. */
export function rejections(demand: Demand, info: NodeInfo): readonly FilterName[] {
  return filterNames.filter((filter) => !accepts(filter, demand, info));
}

/** The text for `Status.Err`: the highest count first, and equal counts in pipeline order (R-S24). */
export function explain(tally: Tally): string {
  return filterNames
    .map((filter) => ({ filter, nodes: tally.get(filter) ?? 0 }))
    .filter(({ nodes }) => nodes > 0)
    .sort((a, b) => b.nodes - a.nodes)
    .map(({ filter, nodes }) => describe(filter, nodes))
    .join('; ');
}

export interface Rejection {
  readonly filter: FilterName;
  /** 0 for `max replicas`, whose text has no number. */
  readonly nodes: number;
}

/** Reads back the text of `explain` in a task's `Status.Err`, which is all that SwarmKit stores of a tally. */
export function rejectionsIn(error: string): readonly Rejection[] {
  return error.split(/[()]|; /).flatMap((part) => {
    const nodes = Number(/\d+/.exec(part)?.[0] ?? 0);
    return filterNames
      .filter((filter) => describe(filter, nodes) === part)
      .map((filter) => ({ filter, nodes }));
  });
}

function describe(filter: FilterName, nodes: number): string {
  const onNodes = nodes === 1 ? 'on 1 node' : `on ${nodes} nodes`;
  switch (filter) {
    case 'ready':
      return `${nodes === 1 ? '1 node' : `${nodes} nodes`} not available for new tasks`;
    case 'resources':
      return `insufficient resources ${onNodes}`;
    case 'plugins':
      return `missing plugin ${onNodes}`;
    case 'constraints':
      return `scheduling constraints not satisfied ${onNodes}`;
    case 'platform':
      return `unsupported platform ${onNodes}`;
    case 'host ports':
      return `host-mode port already in use ${onNodes}`;
    case 'max replicas':
      return 'max replicas per node limit exceed';
    case 'volumes':
      return `cannot fulfill requested CSI volume mounts ${onNodes}`;
  }
}

function accepts(filter: FilterName, demand: Demand, info: NodeInfo): boolean {
  switch (filter) {
    case 'ready':
      return info.node.status.state === 'ready' && info.node.spec.availability === 'active';
    case 'resources':
      return demand.reservations === undefined || hasRoom(demand.reservations, info);
    case 'plugins':
      return demand.plugins === undefined || hasPlugins(demand.plugins, info.node.description);
    case 'constraints':
      return demand.constraints.length === 0 || matches(demand.constraints, info.node);
    case 'platform':
      return demand.platforms.length === 0 || supports(demand.platforms, info.node.description?.platform);
    case 'host ports':
      return demand.hostPorts.length === 0 || !demand.hostPorts.some((port) => info.hostPorts.has(port));
    case 'max replicas':
      return demand.maxReplicas === 0 || activeOf(info, demand.serviceId) < demand.maxReplicas;
    case 'volumes':
      return demand.volumes === undefined || hasVolume(demand.volumes, info.node);
  }
}

/**
 * Makes all comparisons, even for a request of 0: a node with negative free memory rejects a task that
 * reserves only CPU.
 */
function hasRoom(wanted: Resources, info: NodeInfo): boolean {
  return (
    wanted.nanoCpus <= info.nanoCpus &&
    wanted.memoryBytes <= info.memoryBytes &&
    (wanted.generic.length === 0 || hasEnough(info.generic, wanted.generic))
  );
}

function hasPlugins(wanted: PluginDemand, description: NodeDescription | undefined): boolean {
  if (description === undefined) return true;
  const { plugins } = description;
  const has = (type: string, name: string): boolean =>
    plugins.some(
      (plugin) => plugin.type === type && (plugin.name === name || plugin.name === `${name}:latest`),
    );
  return (
    wanted.volumeDrivers.every((driver) => has('Volume', driver)) &&
    wanted.networkDrivers.every((driver) => has('Network', driver)) &&
    // A node that lists no log plugin counts as having all of them.
    (wanted.logDriver === '' || has('Log', wanted.logDriver) || !plugins.some(({ type }) => type === 'Log'))
  );
}

/**
 * A node without a platform fails, whatever is listed. One that names neither architecture nor system has
 * none.
 */
function supports(platforms: readonly Platform[], actual: Platform | undefined): boolean {
  if (actual === undefined || (actual.architecture === '' && actual.os === '')) return false;
  return platforms.some(
    ({ architecture, os }) =>
      (architecture === '' || normalise(architecture) === normalise(actual.architecture)) &&
      (os === '' || os === actual.os),
  );
}

function normalise(architecture: string): string {
  if (architecture === 'x86_64') return 'amd64';
  return architecture === 'aarch64' ? 'arm64' : architecture;
}

function pluginDemandOf(task: Task, store: Reader): PluginDemand | undefined {
  const { container, logDriver } = task.spec;
  if (task.networks.length === 0 && logDriver === undefined && container.mounts.length === 0)
    return undefined;
  const volumeDrivers = container.mounts
    .filter(({ type, driver }) => type === 'volume' && driver !== '' && driver !== 'local')
    .map(({ driver }) => driver);
  if (task.networks.length === 0 && logDriver === undefined && volumeDrivers.length === 0) return undefined;
  const networkDrivers: string[] = [];
  for (const { networkId } of task.networks) {
    const network = store.get('network', networkId);
    if (network !== undefined) networkDrivers.push(network.spec.driver || 'overlay');
  }
  const name = logDriver?.name ?? '';
  return { volumeDrivers, networkDrivers, logDriver: name === 'none' ? '' : name };
}
