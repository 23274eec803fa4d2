// The `cluster` option of a scenario: its types, its validation, and its conversion to machines.

import {
  type ClusterShape,
  clientName,
  type MachineShape,
  registryHost,
} from '../../simulation/cluster/shape.ts';
import { parseBytes } from '../../simulation/model/encoding/size.ts';
import { fullVersion, parseEngine } from '../../simulation/model/engine-versions.ts';
import { parseGenericResources } from '../../simulation/model/generic-resources.ts';
import { isRecord } from '../../simulation/model/is-record.ts';
import { makeLabels } from '../../simulation/model/labels.ts';
import { sizeLimits } from '../../simulation/model/limits.ts';
import type { Availability, NodeRole } from '../../simulation/model/state.ts';
import { ScenarioFailure, unlikeExample } from '../base/failure.ts';
import {
  boolean,
  list,
  mapOf,
  nonNegativeDuration,
  number,
  oneOf,
  options,
  parsed,
  text,
} from '../base/validate.ts';
import { parseTopology } from './cluster-volume.ts';
import { checkProgram, type ProgramScript } from './program.ts';
import { type TickOptions, tickChecks, tickShape } from './ticks.ts';

/** The settings in which one machine differs from the defaults. */
export interface MachineRequest extends TickOptions {
  /** Node labels, as `docker node update --label-add` sets them. */
  readonly labels?: Readonly<Record<string, string>>;
  /** Engine labels, as the daemon's configuration sets them. */
  readonly engineLabels?: Readonly<Record<string, string>>;
  /** Default 4. */
  readonly cpus?: number;
  /** Default: `8g`. */
  readonly memory?: string;
  /** How long it is off in a reboot. Default: `30s`. */
  readonly boot?: string;
  /** Default: `linux/x86_64`. */
  readonly platform?: string;
  /** Generic resources: a count (`gpu=2`) or named ones (`fpga=x,fpga=y`). */
  readonly generic?: string;
  /** The machine's topology for each CSI plugin, such as `zone=east,rack=1`. */
  readonly csi?: Readonly<Record<string, string>>;
  /** As `docker node update --availability` sets it; default `active`. */
  readonly availability?: Availability;
  /** The version that its engine reports. It behaves like the nearest simulated one. Default: the cluster's. */
  readonly engine?: string;
  /** Plugins besides the built-in ones, such as `Volume/rexray` or `Log/loki`. */
  readonly plugins?: readonly string[];
  /** The machine joins the swarm and is powered off before the script starts. */
  readonly off?: boolean;
}

/** The initial objects of a swarm, in the format of the Engine API. */
export interface SwarmContent {
  /** As `docker network inspect` shows them. */
  readonly networks?: readonly ApiObject[];
  /** Names only. Secrets and configs get placeholder content. */
  readonly secrets?: readonly string[];
  readonly configs?: readonly string[];
  /**
   * Service specs as `docker service inspect` shows them, referring to networks, secrets and configs by name.
   */
  readonly services?: readonly ApiObject[];
  /** By service: the machine of each of its running tasks. Default: the scheduler places them. */
  readonly placement?: Readonly<Record<string, readonly string[]>>;
  /** The bind-mount sources on each machine. Default: every machine has the sources of running services. */
  readonly paths?: Readonly<Record<string, readonly string[]>>;
  /** By service: the options of `lab.program`. */
  readonly programs?: Readonly<Record<string, ProgramScript>>;
}

export type ApiObject = Readonly<Record<string, unknown>>;

export interface ClusterRequest extends TickOptions {
  /** `manager1`, `manager2` ...: at least 1. */
  readonly managers: number;
  /** `worker1`, `worker2` ...; default 0. */
  readonly workers?: number;
  /** The version of Docker Engine: `28`, `29`, or a full one such as `29.3.0`. Default: 28.2.2. */
  readonly engine?: string | number;
  /** Enables Raft pre-vote (thesis 9.6). Default: false, as in SwarmKit. */
  readonly preVote?: boolean;
  /** By machine name. */
  readonly nodes?: Readonly<Record<string, MachineRequest>>;
  /**
   * Names to use instead of `manager1`, `worker1` and so on. Machines beyond the lists keep their default
   * names.
   */
  readonly names?: { readonly managers?: readonly string[]; readonly workers?: readonly string[] };
  /**
   * Objects that exist before the script starts. `readRealSwarm` builds them from docker's inspect output.
   */
  readonly content?: SwarmContent;
}

/** The machines of a swarm whose size the user has not chosen. */
export const defaultCluster = { managers: 3, workers: 3 } as const satisfies ClusterRequest;

/** @internal */
export const clusterChecks = {
  managers: number,
  workers: number,
  engine: checkEngine,
  preVote: boolean,
  ...tickChecks,
  nodes: mapOf(
    options<MachineRequest>({
      labels: mapOf(text),
      engineLabels: mapOf(text),
      cpus: number,
      memory: text,
      boot: nonNegativeDuration,
      platform: text,
      generic: text,
      csi: mapOf(text),
      availability: oneOf('active', 'pause', 'drain'),
      engine: text,
      plugins: list(text),
      off: boolean,
      ...tickChecks,
    }),
  ),
  names: options<NonNullable<ClusterRequest['names']>>({ managers: list(text), workers: list(text) }),
  content: options<SwarmContent>({
    networks: list(apiObject),
    secrets: list(text),
    configs: list(text),
    services: list(apiObject),
    placement: mapOf(list(text)),
    paths: mapOf(list(text)),
    programs: mapOf(checkProgram),
  }),
};
const check = options<ClusterRequest>(clusterChecks);

/** @throws ScenarioFailure unless the value names a simulated version */
export function checkEngine(what: string, value: unknown): void {
  parsed(what, typeof value === 'string' ? value : JSON.stringify(value), parseEngine);
}

/** The cluster with this engine version on every machine. Unchanged if `engine` is undefined. */
export function withEngine(cluster: ClusterRequest, engine: ClusterRequest['engine']): ClusterRequest {
  if (engine === undefined) return cluster;
  const nodes = Object.entries(cluster.nodes ?? {}).map(
    ([name, { engine: _, ...rest }]) => [name, rest] as const,
  );
  return { ...cluster, engine, ...(nodes.length > 0 && { nodes: Object.fromEntries(nodes) }) };
}

function apiObject(what: string, value: unknown): void {
  if (!isRecord(value)) throw new ScenarioFailure(`${what} must be an object of the Engine API`);
}

/** @throws ScenarioFailure for an invalid cluster */
export function clusterShape(request: ClusterRequest): ClusterShape {
  check('cluster', request);
  const { managers, workers = 0, nodes = {} } = request;
  for (const [what, count] of [
    ['managers', managers],
    ['workers', workers],
  ] as const) {
    if (!Number.isSafeInteger(count) || count < 0 || count > sizeLimits[what]) {
      throw new ScenarioFailure(
        `cluster.${what} must be a whole number from ${what === 'managers' ? 1 : 0} to ${sizeLimits[what]}, not ${count}`,
      );
    }
  }
  if (managers === 0) {
    throw new ScenarioFailure(
      'cluster.managers is 0, but a swarm needs at least one manager: set it to 1 or more',
    );
  }
  const names = namesOf(request);
  const known = new Set(names.map(({ name }) => name));
  if (request.names !== undefined) checkNames(names.map(({ name }) => name));
  for (const name of Object.keys(nodes)) {
    if (known.has(name)) continue;
    const list = [...known].join(', ');
    throw new ScenarioFailure(`cluster.nodes names ${name}, but the machines of this cluster are ${list}`);
  }
  const engine = request.engine !== undefined && { engineVersion: fullVersion(String(request.engine)) };
  const requests = new Map(Object.entries(nodes));
  return {
    machines: names.map((machine) => ({
      ...machine,
      ...engine,
      ...machineShape(machine.name, requests),
      ...tickShape(machine.name, request, requests.get(machine.name) ?? {}),
    })),
    preVote: request.preVote ?? false,
  };
}

/** The names and roles of a cluster's machines, managers first. Commands run on the first by default. */
export function namesOf({
  managers,
  workers = 0,
  names = {},
}: ClusterRequest): readonly Pick<MachineShape, 'name' | 'role'>[] {
  const named = (role: NodeRole, count: number, own: readonly string[] = []) =>
    Array.from({ length: count }, (_, i) => ({ name: own[i] ?? `${role}${i + 1}`, role }));
  return [...named('manager', managers, names.managers), ...named('worker', workers, names.workers)];
}

/** Changes the number of managers and workers, and drops the settings of machines that no longer exist. */
export function resized(cluster: ClusterRequest, managers: number, workers: number): ClusterRequest {
  const { nodes = {}, ...rest } = cluster;
  const remaining = new Set(namesOf({ ...rest, managers, workers }).map(({ name }) => name));
  const left = Object.entries(nodes).filter(([name]) => remaining.has(name));
  return { ...rest, managers, workers, ...(left.length > 0 && { nodes: Object.fromEntries(left) }) };
}

/** Applies changes to a cluster. Entries of `nodes` are merged by machine name, and other fields are replaced. */
export function withMachines(cluster: ClusterRequest, changes: Partial<ClusterRequest>): ClusterRequest {
  return { ...cluster, ...changes, ...(changes.nodes && { nodes: { ...cluster.nodes, ...changes.nodes } }) };
}

/** Names reserved for machines outside the swarm. */
export const reservedNames: readonly string[] = [registryHost, clientName];

function checkNames(names: readonly string[]): void {
  const wrong = names.find((name, i) => !isMachineName(name) || names.indexOf(name) !== i);
  if (wrong === undefined) return;
  const why = isMachineName(wrong)
    ? 'two machines cannot have one name'
    : reservedNames.includes(wrong)
      ? 'that name is taken'
      : 'a name is letters, digits, dots, dashes and underscores';
  throw new ScenarioFailure(`cluster.names has ${JSON.stringify(wrong)}: ${why}`);
}

export function isMachineName(name: string): boolean {
  return /^[A-Za-z0-9][\w.-]*$/.test(name) && !reservedNames.includes(name);
}

function machineShape(name: string, requests: ReadonlyMap<string, MachineRequest>): Partial<MachineShape> {
  const { labels, engineLabels, cpus, memory, platform, generic, csi, ...more } = requests.get(name) ?? {};
  const { availability, boot, engine, plugins } = more;
  if (cpus !== undefined && !(cpus > 0)) {
    throw new ScenarioFailure(`cluster.nodes.${name}.cpus must be more than 0, not ${cpus}`);
  }
  const [os = '', architecture = ''] = platform?.split('/') ?? [];
  if (platform !== undefined && architecture === '') {
    throw unlikeExample(`cluster.nodes.${name}.platform`, 'linux/x86_64', platform);
  }
  return {
    ...(labels && { labels: makeLabels(Object.entries(labels)) }),
    ...(engineLabels && { engineLabels: makeLabels(Object.entries(engineLabels)) }),
    ...(cpus !== undefined && { cpus }),
    ...(memory !== undefined && { memoryBytes: parsed(`cluster.nodes.${name}.memory`, memory, parseBytes) }),
    ...(boot !== undefined && { bootTime: nonNegativeDuration(`cluster.nodes.${name}.boot`, boot) }),
    ...(generic !== undefined && {
      generic: parsed(`cluster.nodes.${name}.generic`, generic, parseGenericResources),
    }),
    ...(csi && {
      csi: Object.entries(csi)
        .sort(([a], [b]) => (a < b ? -1 : 1))
        .map(([plugin, place]) => ({ plugin, topology: parseTopology(place) })),
    }),
    ...(platform !== undefined && { platform: { os, architecture } }),
    ...(availability !== undefined && { availability }),
    ...(engine !== undefined && { engineVersion: fullVersion(engine) }),
    ...(plugins && { plugins: plugins.map((plugin) => pluginOf(name, plugin)) }),
  };
}

function pluginOf(machine: string, text: string): { readonly type: string; readonly name: string } {
  const [, type, name] = /^(\w+)\/(.+)$/.exec(text) ?? [];
  if (type !== undefined && name !== undefined) return { type, name };
  throw new ScenarioFailure(
    `cluster.nodes.${machine}.plugins must be like Volume/rexray, not ${JSON.stringify(text)}`,
  );
}

export function isCluster(data: unknown): data is ClusterRequest {
  return isRecord(data) && typeof data.managers === 'number';
}
