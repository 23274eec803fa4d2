// Converts a service's volumes to container mounts.

import type { Mount } from '../../../engine/api.ts';
import { CommandFailure } from '../../failure.ts';
import { sortedMap } from '../../maps.ts';
import type { Section } from '../config.ts';
import { booleanAt, integerAt, mappingAt, pairsAt, stringAt } from '../read.ts';
import type { Mapping } from '../value.ts';
import { isExternal, scopedName, stackLabels } from './namespace.ts';

/** @throws CommandFailure for options that do not fit the mount type, and for undefined volumes */
export function convertMount(stack: string, mount: Mapping, volumes: Section): Mount {
  switch (stringAt(mount, 'type')) {
    case '':
    case 'volume':
      return volumeMount(stack, mount, volumes);
    case 'bind':
      return bindMount(mount, 'bind', ['volume', 'tmpfs']);
    case 'tmpfs':
      return tmpfsMount(mount);
    case 'npipe':
      return bindMount(mount, 'npipe', ['volume', 'tmpfs']);
    case 'cluster':
      return clusterMount(stack, mount, volumes);
    default:
      throw new CommandFailure('volume type must be volume, bind, tmpfs, npipe, or cluster');
  }
}

function plainMount(mount: Mapping): Mount {
  return {
    Type: stringAt(mount, 'type'),
    Source: stringAt(mount, 'source'),
    Target: stringAt(mount, 'target'),
    ReadOnly: booleanAt(mount, 'read_only'),
    Consistency: stringAt(mount, 'consistency'),
  };
}

function rejectOptions(mount: Mapping, type: string, options: readonly string[]): void {
  for (const option of options) {
    if (mount.has(option)) throw new CommandFailure(`${option} options are incompatible with type ${type}`);
  }
}

function volumeMount(stack: string, mount: Mapping, volumes: Section): Mount {
  rejectOptions(mount, 'volume', ['tmpfs', 'bind']);
  const key = stringAt(mount, 'source');
  // An anonymous volume, created for each container.
  if (key === '') return plainMount(mount);
  const volume = volumeOf(key, volumes);
  const { NoCopy, Subpath } = volumeOptions(mount);
  const driver = stringAt(volume, 'driver');
  const options = pairsAt(volume, 'driver_opts');
  const createOptions = {
    Labels: stackLabels(stack, pairsAt(volume, 'labels')),
    ...((driver !== '' || options.length > 0) && {
      DriverConfig: { Name: driver, Options: sortedMap(options) },
    }),
  };
  return {
    ...plainMount(mount),
    Source: scopedName(stack, key, volume),
    VolumeOptions: { NoCopy, Subpath, ...(!isExternal(volume) && createOptions) },
  };
}

function volumeOptions(mount: Mapping): { readonly NoCopy: boolean; readonly Subpath: string } {
  const options = mappingAt(mount, 'volume') ?? new Map();
  return { NoCopy: booleanAt(options, 'nocopy'), Subpath: stringAt(options, 'subpath') };
}

function bindMount(mount: Mapping, type: 'bind' | 'npipe', incompatible: readonly string[]): Mount {
  if (stringAt(mount, 'source') === '') {
    throw new CommandFailure(`invalid ${type} source, source cannot be empty`);
  }
  rejectOptions(mount, type, incompatible);
  const bind = mappingAt(mount, 'bind');
  return {
    ...plainMount(mount),
    ...(bind !== undefined && { BindOptions: { Propagation: stringAt(bind, 'propagation') } }),
  };
}

function tmpfsMount(mount: Mapping): Mount {
  if (stringAt(mount, 'source') !== '') {
    throw new CommandFailure('invalid tmpfs source, source must be empty');
  }
  rejectOptions(mount, 'tmpfs', ['bind', 'volume']);
  const tmpfs = mappingAt(mount, 'tmpfs');
  return {
    ...plainMount(mount),
    ...(tmpfs !== undefined && { TmpfsOptions: { SizeBytes: integerAt(tmpfs, 'size') } }),
  };
}

function clusterMount(stack: string, mount: Mapping, volumes: Section): Mount {
  const source = stringAt(mount, 'source');
  if (source === '') throw new CommandFailure('invalid cluster source, source cannot be empty');
  rejectOptions(mount, 'cluster', ['tmpfs', 'bind', 'volume']);
  const cluster = { ...plainMount(mount), ClusterOptions: {} };
  // A group selects any of its volumes, so there is no name to resolve.
  if (source.startsWith('group:')) return cluster;
  return { ...cluster, Source: scopedName(stack, source, volumeOf(source, volumes)) };
}

function volumeOf(key: string, volumes: Section): Mapping {
  const volume = volumes.get(key);
  if (volume === undefined) throw new CommandFailure(`undefined volume "${key}"`);
  return volume;
}
