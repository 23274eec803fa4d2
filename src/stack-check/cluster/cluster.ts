// The swarm that a stack file asks for: machines with the names, labels and plugins that it knows and room for its reservations, and what it
// expects to be there. All of it is said, for it was made.

import { mappingAt, mappingsAt, numberAt, stringAt, stringsAt } from '../../docker/compose/read.ts';
import type { Mapping } from '../../docker/compose/value.ts';
import { listOf } from '../../explain/explanation.ts';
import type { ClusterRequest, MachineRequest } from '../../lab/cluster.ts';
import { usableConstraints } from '../../model/constraint.ts';
import type { ImageNature } from '../images.ts';
import { isOwnDirectory } from '../services.ts';
import type { OpenStack } from '../stack-file.ts';
import { outsideOf } from './externals.ts';
import { labelsFor, type Placed } from './labels.ts';
import { machinesFor, type Size } from './machines.ts';
import { pluginsFor } from './plugins.ts';
import { roomFor } from './resources.ts';

export interface Stage {
  readonly cluster: ClusterRequest;
  /** Typed at the first manager before the stack is deployed. */
  readonly lines: readonly string[];
  /** Whole sentences. */
  readonly made: readonly string[];
}

/** The machines of a swarm that is there stay as they are. */
export function stageIn(stack: OpenStack, cluster: ClusterRequest): Stage {
  return { cluster, ...outsideOf(stack, cluster.content) };
}

/** @param natureOf what the image of a service is like */
export function stageFor(stack: OpenStack, size: Size, natureOf: (image: string) => ImageNature): Stage {
  const { config } = stack;
  const placed = [...config.services.values()].map((service) =>
    placedOf(service, config.volumes, natureOf, size),
  );
  const machines = machinesFor(
    size,
    placed.map(({ constraints }) => constraints),
  );
  const labels = labelsFor(placed, machines);
  const room = roomFor([...config.services.values()], machines.length);
  const plugins = pluginsFor(config);
  const nodes = machines.flatMap(({ name }): readonly (readonly [string, MachineRequest])[] => {
    const machine = { ...labels.nodes.get(name), ...room.machine, ...(plugins.length > 0 && { plugins }) };
    return Object.keys(machine).length === 0 ? [] : [[name, machine]];
  });
  const outside = outsideOf(stack);
  const namesOf = (wanted: string) => machines.filter(({ role }) => role === wanted).map(({ name }) => name);
  const own = machines.map(({ name }) => name).filter((name) => !/^(?:manager|worker)\d+$/.test(name));
  return {
    cluster: {
      ...size,
      ...(own.length > 0 && { names: { managers: namesOf('manager'), workers: namesOf('worker') } }),
      ...(nodes.length > 0 && { nodes: Object.fromEntries(nodes) }),
    },
    lines: outside.lines,
    made: [
      ...(own.length === 0
        ? []
        : [`${own.length === 1 ? 'a machine' : 'machines'} called ${listOf(own, 6)}`]),
      ...labels.made,
      ...room.made,
      ...(plugins.length === 0 ? [] : [`each machine has ${listOf(plugins, 6)}`]),
      ...outside.made,
    ],
  };
}

function placedOf(
  service: Mapping,
  volumes: ReadonlyMap<string, Mapping>,
  natureOf: (image: string) => ImageNature,
  { managers, workers }: Size,
): Placed {
  const deploy = mappingAt(service, 'deploy') ?? new Map();
  const placement = mappingAt(deploy, 'placement') ?? new Map();
  const { data } = natureOf(stringAt(service, 'image'));
  const isBound = mappingsAt(service, 'volumes').some((mount) => {
    const source = stringAt(mount, 'source');
    if (stringAt(mount, 'type') === 'bind') return isOwnDirectory(source);
    const driver = stringAt(volumes.get(source) ?? new Map(), 'driver');
    return source !== '' && (driver === '' || driver === 'local') && data?.length !== 0;
  });
  const copies =
    stringAt(deploy, 'mode') === 'global' ? managers + workers : (numberAt(deploy, 'replicas') ?? 1);
  return { constraints: usableConstraints(stringsAt(placement, 'constraints')), isBound, copies };
}
