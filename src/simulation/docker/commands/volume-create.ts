// docker volume create

import type { ClusterVolumeSpec, Volume, VolumeCreateRequest, VolumeTopology } from '../../engine/api.ts';
import type { Fiber } from '../../engine/fiber.ts';
import { postJson } from '../client.ts';
import { atMost, type Command, type Invocation } from '../command-line/command.ts';
import { type Flag, labels, list, map, string } from '../command-line/flag.ts';
import type { Flags } from '../command-line/flags.ts';
import { CommandFailure } from '../failure.ts';
import { entriesOf, parsePairs, sortedMap } from '../maps.ts';
import { bytes } from '../service/flag-types.ts';
import { readBytes } from '../service/flag-values.ts';
import { availabilityFlag } from '../volumes.ts';

/** Cluster volume flags need API 1.42 and appear in help only on managers. */
const clusterOnly = { version: '1.42', swarm: 'manager' } as const;

const clusterFlags: readonly Flag[] = [
  availabilityFlag,
  { name: 'group', kind: string, usage: 'Cluster Volume group (cluster volumes)', ...clusterOnly },
  {
    name: 'limit-bytes',
    kind: bytes,
    usage: 'Minimum size of the Cluster Volume in bytes',
    ...clusterOnly,
  },
  {
    name: 'required-bytes',
    kind: bytes,
    usage: 'Maximum size of the Cluster Volume in bytes',
    ...clusterOnly,
  },
  {
    name: 'scope',
    kind: string,
    usage: 'Cluster Volume access scope ("single", "multi")',
    defaultValue: 'single',
    ...clusterOnly,
  },
  { name: 'secret', kind: map, usage: 'Cluster Volume secrets', defaultValue: 'map[]', ...clusterOnly },
  {
    name: 'sharing',
    kind: string,
    usage: 'Cluster Volume access sharing ("none", "readonly", "onewriter", "all")',
    defaultValue: 'none',
    ...clusterOnly,
  },
  {
    name: 'topology-preferred',
    kind: list,
    usage: 'A topology that the Cluster Volume would be preferred in',
    ...clusterOnly,
  },
  {
    name: 'topology-required',
    kind: list,
    usage: 'A topology that the Cluster Volume must be accessible from',
    ...clusterOnly,
  },
  {
    name: 'type',
    kind: string,
    usage: 'Cluster Volume access type ("mount", "block")',
    defaultValue: 'block',
    ...clusterOnly,
  },
];

/** Cluster flags that do not make the volume a cluster volume on their own. */
const secondaryFlags: readonly string[] = ['secret', 'topology-preferred', 'topology-required'];

export const volumeCreate: Command = {
  name: 'create',
  usage: '[OPTIONS] [VOLUME]',
  short: 'Create a volume',
  arity: atMost(1),
  flags: [
    {
      name: 'driver',
      shorthand: 'd',
      kind: string,
      usage: 'Specify volume driver name',
      defaultValue: 'local',
    },
    { name: 'label', kind: labels, usage: 'Set metadata for a volume' },
    { name: 'name', kind: string, usage: 'Specify volume name', hidden: true },
    {
      name: 'opt',
      shorthand: 'o',
      kind: map,
      usage: 'Set driver specific options',
      defaultValue: 'map[]',
    },
    ...clusterFlags,
  ],
  run,
};

function* run({ args: [argument], flags, client, host }: Invocation): Fiber<number> {
  if (argument !== undefined && flags.text('name') !== '') {
    throw new CommandFailure(
      'conflicting options: cannot specify a volume-name through both --name and as a positional arg',
    );
  }
  const options = parsePairs(flags.list('opt'));
  const volumeLabels = parsePairs(flags.list('label'));
  const isClusterVolume = clusterFlags.some(
    ({ name }) => flags.changed(name) && !secondaryFlags.includes(name),
  );
  const request: VolumeCreateRequest = {
    ClusterVolumeSpec: isClusterVolume ? clusterSpec(flags) : undefined,
    Driver: flags.text('driver') || undefined,
    DriverOpts: options.size === 0 ? undefined : sortedMap(options),
    Labels: volumeLabels.size === 0 ? undefined : sortedMap(volumeLabels),
    Name: (argument ?? flags.text('name')) || undefined,
  };
  const volume = yield* postJson<Volume>(client, '/volumes/create', request);
  host.out(`${volume.Name}\n`);
  return 0;
}

function clusterSpec(flags: Flags): ClusterVolumeSpec {
  const secrets = entriesOf(sortedMap(parsePairs(flags.list('secret'))));
  return {
    Group: flags.text('group') || undefined,
    AccessMode: {
      Scope: flags.text('scope') || undefined,
      Sharing: flags.text('sharing') || undefined,
      MountVolume: flags.text('type') === 'mount' ? {} : undefined,
      BlockVolume: flags.text('type') === 'block' ? {} : undefined,
    },
    AccessibilityRequirements: {
      Requisite: topologies(flags.list('topology-required')),
      Preferred: topologies(flags.list('topology-preferred')),
    },
    CapacityRange: {
      RequiredBytes: readBytes(flags, 'required-bytes'),
      LimitBytes: readBytes(flags, 'limit-bytes'),
    },
    Secrets: secrets.length === 0 ? undefined : secrets.map(([Key, Secret]) => ({ Key, Secret })),
    Availability: flags.text('availability') || undefined,
  };
}

function topologies(given: readonly string[]): VolumeTopology[] | undefined {
  if (given.length === 0) return undefined;
  return given.map((topology) => ({ Segments: sortedMap(parsePairs(topology.split(','))) }));
}
