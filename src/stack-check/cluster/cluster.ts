// Generates the swarm that a stack file needs: machines with its hostnames, labels, plugins and enough
// resources, and its external objects. The report lists everything created here.

import { mappingAt, mappingsAt, numberAt, stringAt, stringsAt } from '../../docker/compose/read.ts';
import type { Mapping } from '../../docker/compose/value.ts';
import { listOf } from '../../explain/explanation.ts';
import type { ClusterRequest, MachineRequest } from '../../lab/cluster.ts';
import { usableConstraints } from '../../model/constraint.ts';
import type { ImageProfile } from '../images.ts';
import { isOwnDirectory } from '../services.ts';
import type { OpenStack } from '../stack-file.ts';
import { externalsOf } from './externals.ts';
import { labelsFor, type Placement } from './labels.ts';
import { machinesFor, type Size } from './machines.ts';
import { pluginsFor } from './plugins.ts';
import { resourcesFor } from './resources.ts';

export interface ClusterSetup {
  readonly cluster: ClusterRequest;
  /** Commands to run on the first manager before the stack is deployed. */
  readonly lines: readonly string[];
  /** Descriptions of what was created, for the report. */
  readonly made: readonly string[];
}

/** The setup for an existing swarm: its machines are unchanged, and only external objects are added. */
export function setupInSwarm(stack: OpenStack, cluster: ClusterRequest): ClusterSetup {
  return { cluster, ...externalsOf(stack, cluster.content) };
}

export function generateSetup(
  stack: OpenStack,
  size: Size,
  profileOf: (image: string) => ImageProfile,
): ClusterSetup {
  const { config } = stack;
  const placed = [...config.services.values()].map((service) =>
    placementOf(service, config.volumes, profileOf, size),
  );
  const machines = machinesFor(
    size,
    placed.map(({ constraints }) => constraints),
  );
  const labels = labelsFor(placed, machines);
  const resources = resourcesFor([...config.services.values()], machines.length);
  const plugins = pluginsFor(config);
  const nodes = machines.flatMap(({ name }): readonly (readonly [string, MachineRequest])[] => {
    const machine = {
      ...labels.nodes.get(name),
      ...resources.machine,
      ...(plugins.length > 0 && { plugins }),
    };
    return Object.keys(machine).length === 0 ? [] : [[name, machine]];
  });
  const externals = externalsOf(stack);
  const namesOf = (wanted: string) => machines.filter(({ role }) => role === wanted).map(({ name }) => name);
  const own = machines.map(({ name }) => name).filter((name) => !/^(?:manager|worker)\d+$/.test(name));
  return {
    cluster: {
      ...size,
      ...(own.length > 0 && { names: { managers: namesOf('manager'), workers: namesOf('worker') } }),
      ...(nodes.length > 0 && { nodes: Object.fromEntries(nodes) }),
    },
    lines: externals.lines,
    made: [
      ...(own.length === 0
        ? []
        : [`${own.length === 1 ? 'a machine' : 'machines'} called ${listOf(own, 6)}`]),
      ...labels.made,
      ...resources.made,
      ...(plugins.length === 0 ? [] : [`each machine has ${listOf(plugins, 6)}`]),
      ...externals.made,
    ],
  };
}

function placementOf(
  service: Mapping,
  volumes: ReadonlyMap<string, Mapping>,
  profileOf: (image: string) => ImageProfile,
  { managers, workers }: Size,
): Placement {
  const deploy = mappingAt(service, 'deploy') ?? new Map();
  const placement = mappingAt(deploy, 'placement') ?? new Map();
  const { data } = profileOf(stringAt(service, 'image'));
  const isBound = mappingsAt(service, 'volumes').some((mount) => {
    const source = stringAt(mount, 'source');
    if (stringAt(mount, 'type') === 'bind') return isOwnDirectory(source);
    const driver = stringAt(volumes.get(source) ?? new Map(), 'driver');
    return source !== '' && (driver === '' || driver === 'local') && data?.length !== 0;
  });
  const replicas =
    stringAt(deploy, 'mode') === 'global' ? managers + workers : (numberAt(deploy, 'replicas') ?? 1);
  return { constraints: usableConstraints(stringsAt(placement, 'constraints')), isBound, replicas };
}
