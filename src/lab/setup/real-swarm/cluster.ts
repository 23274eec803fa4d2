// Imports a real swarm: builds a cluster with the same machines and services from docker's inspect output.

import { describeMachine } from '../../../simulation/cluster/shape.ts';
import type * as api from '../../../simulation/engine/api.ts';
import { defaultEngine, isOlder, newestEngine } from '../../../simulation/model/engine-versions.ts';
import { attempt } from '../../../simulation/model/failure.ts';
import { ScenarioFailure } from '../../base/failure.ts';
import { bareJson, memberOf } from '../../base/json-text.ts';
import { text as checkText } from '../../base/validate.ts';
import { listOf } from '../../base/wording.ts';
import {
  type ClusterRequest,
  clusterShape,
  defaultCluster,
  isCluster,
  type MachineRequest,
  reservedNames,
} from '../cluster.ts';
import { contentOf } from './content.ts';
import { howToCollect, type InspectOutput, readInspectOutput } from './read.ts';

export interface RealSwarm {
  readonly cluster: ClusterRequest;
  /** One sentence for each guess, and for each difference from the real swarm. */
  readonly notes: readonly string[];
}

/**
 * Builds a cluster with the machines, services, networks, secrets and configs of a real swarm.
 * @param text the concatenated output of `docker node inspect` and `docker service inspect`, or the `cluster`
 * of a plan as JSON
 * @throws ScenarioFailure if the text is truncated or has another format
 */
export function readRealSwarm(text: string): RealSwarm {
  checkText('the argument of readRealSwarm', text);
  const request = parseClusterRequest(text);
  return request === undefined ? swarmOf(readInspectOutput(text)) : { cluster: request, notes: [] };
}

/**
 * Parses inspect output, with the values and configs that a cluster must not carry. Undefined for a plan's cluster.
 * @internal
 */
export function inspectedIn(text: string): InspectOutput | undefined {
  return parseClusterRequest(text) === undefined ? readInspectOutput(text) : undefined;
}

function swarmOf(inspected: InspectOutput): RealSwarm {
  const notes: string[] = [];
  const names = machineNames(inspected, notes);
  const machines = inspected.nodes.length === 0 ? defaultCluster : machinesOf(inspected.nodes, names);
  if (inspected.nodes.length === 0)
    notes.push('the file has no nodes: there are three managers and three workers');
  if (
    inspected.nodes.some(({ Description }) => isOlder(newestEngine, Description.Engine.EngineVersion ?? ''))
  )
    notes.push(
      `engines after ${newestEngine} behave like that one here, with the bugs that were fixed since`,
    );
  const content = contentOf(inspected, names, notes);
  const cluster = { ...machines, ...(content && { content }) };
  clusterShape(cluster);
  return { cluster, notes };
}

/** Parses a `ClusterRequest`, as stored in a plan or an exported script. Undefined for any other format. */
function parseClusterRequest(file: string): ClusterRequest | undefined {
  const text = bareJson(file);
  if (memberOf(text, 'managers') === undefined) return undefined;
  const data = attempt(SyntaxError, (): unknown => JSON.parse(text));
  if (data === undefined)
    throw new ScenarioFailure('the cluster in the file is not valid JSON, or is truncated');
  if (!isCluster(data)) throw new ScenarioFailure('a cluster must be like { "managers": 3, "workers": 3 }');
  clusterShape(data);
  return data;
}

const isDown = ({ Status }: api.Node) => Status.State === 'down';
const isManager = ({ Spec }: api.Node) => Spec.Role === 'manager';
const hostname = ({ Description, ID }: api.Node) => Description.Hostname || ID;

/** The simulated machine's name for each node ID. A down node whose host name another node uses is omitted. */
function machineNames({ nodes }: InspectOutput, notes: string[]): ReadonlyMap<string, string> {
  const names = new Map<string, string>();
  for (const node of nodes) {
    const host = hostname(node);
    const twin = nodes.find((other) => other !== node && hostname(other) === host && !isDown(other));
    if (isDown(node) && twin !== undefined) {
      notes.push(
        `${host} is in the swarm twice, and the node that is down is left out: \`docker node rm ${node.ID}\``,
      );
      continue;
    }
    const name = freeName(
      host.replace(/[^\w.-]/g, '-').replace(/^[^A-Za-z0-9]+/, ''),
      new Set(names.values()),
    );
    if (name !== host) notes.push(`the machine ${host} is called ${name} here, because that name is taken`);
    names.set(node.ID, name);
  }
  return names;
}

function freeName(wanted: string, taken: ReadonlySet<string>): string {
  const isFree = (name: string) => name !== '' && !taken.has(name) && !reservedNames.includes(name);
  if (isFree(wanted)) return wanted;
  for (let i = 2; ; i++) if (isFree(`${wanted || 'machine'}-${i}`)) return `${wanted || 'machine'}-${i}`;
}

function machinesOf(nodes: readonly api.Node[], names: ReadonlyMap<string, string>): ClusterRequest {
  const rank = ({ ManagerStatus }: api.Node) => (ManagerStatus?.Leader === true ? 0 : 1);
  const sorted = nodes
    .flatMap((node) => ({ node, name: names.get(node.ID) ?? '' }))
    .filter(({ name }) => name !== '')
    // The leader comes first, because the first machine initializes the swarm and becomes its leader.
    .sort((a, b) => rank(a.node) - rank(b.node) || (a.name < b.name ? -1 : 1));
  const managers = sorted.filter(({ node }) => isManager(node)).map(({ name }) => name);
  const workers = sorted.filter(({ node }) => !isManager(node)).map(({ name }) => name);
  if (managers.length === 0) {
    throw new ScenarioFailure(`there is no manager among its nodes, ${listOf(workers, 5)}: ${howToCollect}`);
  }
  return {
    managers: managers.length,
    workers: workers.length,
    names: { managers, workers },
    nodes: Object.fromEntries(sorted.map(({ node, name }) => [name, machineOf(node)])),
  };
}

const giga = 1_000_000_000;
const builtIn = new Set(
  describeMachine({ name: '', role: 'worker' }).plugins.map(({ type, name }) => `${type}/${name}`),
);

function machineOf(node: api.Node): MachineRequest {
  const { Spec, Description } = node;
  const { Platform, Resources, Engine, CSIInfo } = Description;
  const { NanoCPUs, MemoryBytes, GenericResources } = Resources;
  const platform = `${Platform.OS || 'linux'}/${Platform.Architecture || 'x86_64'}`;
  const plugins = (Engine.Plugins ?? [])
    .map(({ Type = '', Name = '' }) => `${Type}/${Name}`)
    .filter((plugin) => !builtIn.has(plugin) && /^\w+\/./.test(plugin));
  const generic = (GenericResources ?? []).map(({ NamedResourceSpec, DiscreteResourceSpec }) => {
    const { Kind, Value } = NamedResourceSpec ?? DiscreteResourceSpec ?? {};
    return `${Kind}=${Value}`;
  });
  const csi = (CSIInfo ?? []).flatMap(({ PluginName = '', AccessibleTopology }) => {
    const place = Object.entries(AccessibleTopology?.Segments ?? {}).map(([key, value]) => `${key}=${value}`);
    return place.length === 0 ? [] : [[PluginName, place.join(',')]];
  });
  const labels = nonEmpty(Spec.Labels);
  const engineLabels = nonEmpty(Engine.Labels);
  return {
    ...(labels && { labels }),
    ...(engineLabels && { engineLabels }),
    ...(NanoCPUs ? { cpus: Number(NanoCPUs) / giga } : {}),
    ...(MemoryBytes ? { memory: `${MemoryBytes}b` } : {}),
    ...(platform !== 'linux/x86_64' && { platform }),
    ...(generic.length > 0 && { generic: generic.join(',') }),
    ...(csi.length > 0 && { csi: Object.fromEntries(csi) }),
    ...(isAvailability(Spec.Availability) && { availability: Spec.Availability }),
    ...(Engine.EngineVersion !== undefined &&
      Engine.EngineVersion !== defaultEngine && { engine: Engine.EngineVersion }),
    ...(plugins.length > 0 && { plugins }),
    ...(isDown(node) && { off: true }),
  };
}

function nonEmpty(map: api.StringMap | null | undefined): api.StringMap | undefined {
  return map && Object.keys(map).length > 0 ? map : undefined;
}

/** Whether this is an availability other than the default. */
function isAvailability(text: string | undefined): text is 'pause' | 'drain' {
  return text === 'pause' || text === 'drain';
}
