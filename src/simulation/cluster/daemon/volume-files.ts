// Locates the files of a volume or a host directory. A volume's options may put them in a directory of the
// machine or on a file server. Directories nest: the key `b/c` of `/a` is the key `c` of `/a/b`.

import { isMounted } from '../../agent/mounts.ts';
import { backingOf, cleanPath, type VolumeBacking } from '../../model/volume-options.ts';
import type { NodeMemory, SwarmWorld } from '../types.ts';

/** Entries by volume name, absolute path or share URL. */
type Directories = ReadonlyMap<string, ReadonlyMap<string, string>>;

/** Where a volume or directory of a machine keeps its data. */
export function backingAt({ volumeInfo }: Pick<NodeMemory, 'volumeInfo'>, name: string): VolumeBacking {
  const info = volumeInfo.get(name);
  return info === undefined ? { kind: 'disk' } : backingOf(info);
}

/** The entries of a volume or directory; undefined while its machine is down. */
export function volumeEntries(
  world: SwarmWorld,
  host: string,
  name: string,
): ReadonlyMap<string, string> | undefined {
  const memory = world.stateOf(host);
  return memory?.role === 'node' ? entriesAt(world, memory, name) : undefined;
}

/** The entries of a volume or directory of the machine with this state. */
export function entriesAt(world: SwarmWorld, memory: NodeMemory, name: string): ReadonlyMap<string, string> {
  const backing = backingAt(memory, name);
  if (backing.kind === 'tmpfs' && !isMounted(name, [...(memory.agent?.containers.values() ?? [])]))
    return new Map();
  return entriesUnder(backing.kind === 'share' ? world.shared : memory.volumes, rootOf(name, backing));
}

export function rootOf(name: string, backing: VolumeBacking): string {
  if (backing.kind === 'share') return backing.url;
  return backing.kind === 'bind' ? backing.path : cleanPath(name);
}

export function join(directory: string, key: string): string {
  if (directory === '' || key === '') return directory + key;
  return directory === '/' ? `/${key}` : `${directory}/${key}`;
}

/** `path` relative to `directory`; undefined if it is outside. */
function relative(directory: string, path: string): string | undefined {
  if (path === directory) return '';
  const start = directory === '/' ? '/' : `${directory}/`;
  return path.startsWith(start) ? path.slice(start.length) : undefined;
}

export function entriesUnder(directories: Directories, root: string): ReadonlyMap<string, string> {
  const found = new Map<string, string>();
  for (const [directory, entries] of directories) {
    if ((relative(directory, root) ?? relative(root, directory)) === undefined) continue;
    for (const [own, value] of entries) {
      const key = relative(root, join(directory, own));
      if (key !== undefined) found.set(key, value);
    }
  }
  return found;
}

/** The directory that holds a file, with the file's key in it. A new file goes into `root`. */
export function holderOf(directories: Directories, root: string, key: string): readonly [string, string] {
  for (const [directory, entries] of directories) {
    const own = relative(directory, join(root, key));
    if (own !== undefined && entries.has(own)) return [directory, own];
  }
  return [root, key];
}
