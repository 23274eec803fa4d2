// The local volumes of one machine and the containers that use them.

import type * as api from './api.ts';
import { formatInstant } from './encoding/time.ts';
import { type Engine, instantOf, volatileStateOf } from './node.ts';
import { toMapOrNull } from './wire/common.ts';

/** The machine's volumes, sorted by name. Bind-mounted directories are excluded. */
export function localVolumes(engine: Engine): readonly api.Volume[] {
  const memory = volatileStateOf(engine);
  const names = [...memory.volumes.keys()].filter((name) => !name.startsWith('/'));
  return names
    .sort((a, b) => (a < b ? -1 : 1))
    .map((name) => {
      const {
        createdAt = 0,
        driver = 'local',
        options = [],
        labels = [],
      } = memory.volumeInfo.get(name) ?? {};
      return {
        CreatedAt: formatInstant(instantOf(engine, createdAt)).replace(/\.\d+/, ''),
        Driver: driver,
        Labels: toMapOrNull(labels),
        Mountpoint: `/var/lib/docker/volumes/${name}/_data`,
        Name: name,
        Options: toMapOrNull(options),
        Scope: 'local',
      };
    });
}

/**
 * Volumes of the local driver without options. Others may store their data elsewhere, so disk usage and prune
 * skip them.
 */
export function plainVolumes(engine: Engine): readonly api.Volume[] {
  return localVolumes(engine).filter(
    ({ Driver, Options }) => Driver === 'local' && Object.keys(Options ?? {}).length === 0,
  );
}

/** The IDs of the containers that have a volume mounted. */
export function containersUsingVolume(engine: Engine, name: string): readonly string[] {
  const containers = [...volatileStateOf(engine).daemon.containers.values()];
  return containers
    .filter(({ mounts }) => mounts.some(({ type, source }) => type === 'volume' && source === name))
    .map(({ id }) => id);
}
