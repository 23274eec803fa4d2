// Generates the swarm that a stack file needs: machines with its hostnames, labels, plugins and enough
// resources, and its external objects. The report lists everything created here.

import { isDataTarget, pathScope, volumeScope } from '../../../lab/observe/data/storage.ts';
import type { ClusterRequest, MachineRequest } from '../../../lab/setup/cluster.ts';
import type { Config } from '../../../simulation/docker/compose/config.ts';
import {
  mappingAt,
  mappingsAt,
  numberAt,
  pairsAt,
  stringAt,
  stringsAt,
} from '../../../simulation/docker/compose/read.ts';
import type { Mapping } from '../../../simulation/docker/compose/value.ts';
import { usableConstraints } from '../../../simulation/model/constraint.ts';
import { profileOf, rowOf } from '../../../simulation/model/images/image-profile.ts';
import { list, type Message, msg } from '../catalogue/message.ts';
import type { Settings } from '../load/settings.ts';
import type { OpenStack } from '../load/stack-file.ts';
import { settingsOfImage } from '../services/images.ts';
import { externalsOf } from './externals.ts';
import { labelsFor } from './labels.ts';
import { isManagerName, machinesFor, type Placement, platformsFor } from './machines.ts';
import { type MachineSize, resourcesFor } from './resources.ts';
import { sizeFor } from './size.ts';

export interface ClusterSetup {
  readonly cluster: ClusterRequest;
  /** Commands to run on the first manager before the stack is deployed. */
  readonly lines: readonly string[];
  /** Descriptions of what was created, for the report. */
  readonly made: readonly Message[];
  /** Absent for an existing swarm. */
  readonly machineSize?: MachineSize;
}

const builtInDrivers: ReadonlySet<string> = new Set(
  'local overlay bridge host none null ipvlan macvlan awslogs fluentd gcplogs gelf journald json-file splunk syslog'.split(
    ' ',
  ),
);

/** The setup for an existing swarm: its machines are unchanged, and only external objects are added. */
export function setupInSwarm(stacks: readonly OpenStack[], cluster: ClusterRequest): ClusterSetup {
  return { cluster, ...externalsOf(stacks, cluster.content) };
}

export function generateSetup(stacks: readonly OpenStack[], settings: Settings): ClusterSetup {
  const configs = stacks.map(({ config }) => config);
  const placed = stacks.flatMap((stack) =>
    [...stack.config.services.values()].map((service) => placementOf(service, stack, settings)),
  );
  const size = sizeFor(placed, stacks.length, settings);
  const machines = machinesFor(
    size,
    placed.map(({ constraints }) => constraints),
  );
  const labels = labelsFor(placed, machines, settings.labels, stacks[0]?.nodeLabels ?? []);
  const platforms = platformsFor(placed, machines);
  const resources = resourcesFor(
    configs.flatMap(({ services }) => [...services.values()]),
    machines.length,
    settings,
  );
  const plugins = [...new Set(configs.flatMap(pluginsFor))];
  const nodes = machines.flatMap(({ name }): readonly (readonly [string, MachineRequest])[] => {
    const machine = {
      ...labels.get(name),
      ...(platforms.has(name) && { platform: platforms.get(name) ?? '' }),
      ...resources.machine,
      ...(settings.boot !== undefined && { boot: settings.boot }),
      ...(plugins.length > 0 && { plugins }),
    };
    return Object.keys(machine).length === 0 ? [] : [[name, machine]];
  });
  const externals = externalsOf(stacks);
  const namesOf = (wanted: string) => machines.filter(({ role }) => role === wanted).map(({ name }) => name);
  const named = machines.map(({ name }) => name).filter((name) => !/^(?:manager|worker)\d+$/.test(name));
  return {
    cluster: {
      ...size,
      ...(settings.engine !== undefined && { engine: settings.engine }),
      ...(named.length > 0 && { names: { managers: namesOf('manager'), workers: namesOf('worker') } }),
      ...(nodes.length > 0 && { nodes: Object.fromEntries(nodes) }),
    },
    lines: externals.lines,
    machineSize: resources.size,
    made: [
      ...(named.length === 0 ? [] : [msg('namedMachines', named.length === 1, list(named))]),
      ...[...new Set(platforms.values())].map((platform) => msg('platformMachines', platform)),
      ...resources.made,
      ...(plugins.length === 0 ? [] : [msg('plugins', list(plugins))]),
      ...externals.made,
    ],
  };
}

function placementOf(
  service: Mapping,
  { stack, folder, config: { volumes }, nodeLabels = [] }: OpenStack,
  settings: Settings,
): Placement {
  const deploy = mappingAt(service, 'deploy') ?? new Map();
  const placement = mappingAt(deploy, 'placement') ?? new Map();
  const image = stringAt(service, 'image');
  const profile = profileOf(image, settingsOfImage(image, settings.images));
  const isBound = mappingsAt(service, 'volumes').some((mount) => {
    const source = stringAt(mount, 'source');
    if (stringAt(mount, 'type') === 'bind') return pathScope(source, settings.storage, folder) === 'local';
    const volume = volumes.get(source);
    if (volume === undefined) return false;
    // Skip this test for a known image, because only the rest of its service shows where it keeps its data.
    if (profile.kind === undefined && !isDataTarget(stringAt(mount, 'target'), profile)) return false;
    const options = new Map(pairsAt(volume, 'driver_opts'));
    return (
      (settings.storage.get(source) ?? volumeScope(stringAt(volume, 'driver'), options, settings.storage)) ===
      'local'
    );
  });
  const isGlobal = stringAt(deploy, 'mode').startsWith('global');
  const replicas = isGlobal ? undefined : (numberAt(deploy, 'replicas') ?? 1);
  const hasHostPort = mappingsAt(service, 'ports').some(
    (port) => stringAt(port, 'mode') === 'host' && numberAt(port, 'published') !== undefined,
  );
  const constraints = stringsAt(placement, 'constraints');
  // A proxy with the Docker socket needs a manager, so the label or hostname that places it belongs to a manager.
  const isOnManager =
    rowOf(profile).products !== undefined &&
    constraints.length > 0 &&
    mappingsAt(service, 'volumes').some((mount) => stringAt(mount, 'source').endsWith('/docker.sock'));
  // A deploy script runs on a manager, and may give that manager a label.
  const hasManagerLabel = usableConstraints(constraints).some(({ label, operator, value }) => {
    const nodes = nodeLabels.filter(([, pair]) => operator === '==' && pair === `${label}=${value}`);
    return nodes.length > 0 && nodes.every(([node]) => isManagerName(node));
  });
  return {
    constraints: usableConstraints([
      ...constraints,
      ...(isOnManager || hasManagerLabel ? ['node.role == manager'] : []),
    ]),
    isBound,
    isSingle: /^[^{]+$/.test(stringAt(service, 'hostname')) || (profile.isDatabase && !profile.isClustered),
    // Clusters are per stack, because many stacks bring their own server.
    cluster: profile.isClustered ? `${profile.kind} of ${stack}` : undefined,
    replicas,
    maxPerMachine: hasHostPort ? 1 : numberAt(placement, 'max_replicas_per_node') || undefined,
  };
}

/** The plugins that a stack file needs and that are not built in, such as `Volume/rexray` and `Log/loki`. */
function pluginsFor({ services, volumes, networks }: Config): readonly string[] {
  const drivers = [
    ...[...volumes.values()].map((volume) => ['Volume', stringAt(volume, 'driver')] as const),
    ...[...networks.values()].map((network) => ['Network', stringAt(network, 'driver')] as const),
    ...[...services.values()].map(
      (service) => ['Log', stringAt(mappingAt(service, 'logging') ?? new Map(), 'driver')] as const,
    ),
  ];
  const pluginDrivers = drivers.filter(([, driver]) => driver !== '' && !builtInDrivers.has(driver));
  return [...new Set(pluginDrivers.map(([type, driver]) => `${type}/${driver}`))];
}
