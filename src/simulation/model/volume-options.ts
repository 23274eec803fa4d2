// The options of Docker's `local` volume driver: which are valid, and where they put a volume's data.

import { parseBytes } from './encoding/size.ts';
import { ParseFailure } from './failure.ts';
import type { Labels } from './spec.ts';

/** What a volume is created with. It keeps these settings until it is removed. */
export interface VolumeSettings {
  readonly driver: string;
  readonly options: Labels;
  readonly labels: Labels;
}

/** Where the data of a volume is. */
export type VolumeBacking =
  /** On the machine's disk. */
  | { readonly kind: 'disk' }
  /** In the machine's memory, while a container has the volume mounted. */
  | { readonly kind: 'tmpfs' }
  /** In a directory of the machine. */
  | { readonly kind: 'bind'; readonly path: string }
  /** On a file server. `url` is like `nfs://192.0.2.1/files`; `server` is empty if the options name none. */
  | { readonly kind: 'share'; readonly server: string; readonly url: string };

const knownOptions: readonly string[] = ['type', 'o', 'device', 'size'];
const requiredOptions: readonly (readonly [given: string, required: string])[] = [
  ['device', 'type'],
  ['type', 'device'],
  ['o', 'device'],
];

/** The daemon's error for a volume that the local driver cannot create; undefined if it can. */
export function createVolumeError(name: string, options: Labels): string | undefined {
  const reason = nameError(name) ?? optionsError(new Map(options));
  return reason && `create ${name}: ${reason}`;
}

function nameError(name: string): string | undefined {
  if (name.length === 1) {
    return 'volume name is too short, names should be at least two alphanumeric characters';
  }
  if (/^[a-zA-Z0-9][a-zA-Z0-9_.-]+$/.test(name)) return undefined;
  const rule =
    'only "[a-zA-Z0-9][a-zA-Z0-9_.-]" are allowed. If you intended to pass a host directory, use absolute path';
  return `${JSON.stringify(name)} includes invalid characters for a local volume name, ${rule}`;
}

/** Follows `validateOpts` in moby's volume/local. */
function optionsError(options: ReadonlyMap<string, string>): string | undefined {
  const unknown = [...options.keys()].find((key) => !knownOptions.includes(key));
  if (unknown !== undefined) return `invalid option: ${JSON.stringify(unknown)}`;
  if (options.get('type') === 'cifs' && /^\/\/[^/]*:\d+(\/|$)/.test(options.get('device') ?? '')) {
    return "port not allowed in CIFS device URL, include 'port' in 'o='";
  }
  const [, missing] =
    requiredOptions.find(([given, needed]) => options.has(given) && !options.has(needed)) ?? [];
  return sizeError(options.get('size') ?? '0') ?? (missing && `missing required option: "${missing}"`);
}

/** Quotas need XFS with project quotas, which the simulated machines do not have. */
function sizeError(size: string): string | undefined {
  try {
    return parseBytes(size) > 0 ? 'quota size requested but no quota support' : undefined;
  } catch (error) {
    if (error instanceof ParseFailure) return error.message;
    throw error;
  }
}

/** The data of a volume plugin is not simulated, so it counts as being on the machine's disk. */
export function backingOf({ driver, options }: Pick<VolumeSettings, 'driver' | 'options'>): VolumeBacking {
  if (options.length === 0 || (driver !== '' && driver !== 'local')) return { kind: 'disk' };
  const { type = '', device = '', o = '' } = Object.fromEntries(options);
  const flags = o.split(',');
  const address = flags.find((flag) => flag.startsWith('addr='))?.slice('addr='.length);
  if (flags.includes('bind') || flags.includes('rbind')) return { kind: 'bind', path: cleanPath(device) };
  if (type === 'tmpfs' || type === 'ramfs') return { kind: 'tmpfs' };
  // The kernel takes an NFS server from `addr` alone, and ignores a name in the device.
  if (type === 'nfs' || type === 'nfs4')
    return share('nfs', address ?? '', device.replace(/^.*?:(?=\/)/, ''));
  if (type !== 'cifs' && type !== 'smb3') return { kind: 'disk' };
  const [server = '', ...path] = device.split(/[/\\]/).filter((part) => part !== '');
  return share('cifs', address ?? server, path.join('/'));
}

function share(protocol: string, server: string, path: string): VolumeBacking {
  const url = `${protocol}://${server.toLowerCase()}${cleanPath(`/${path}`)}`;
  return { kind: 'share', server, url: url.replace(/\/$/, '') };
}

/** Removes repeated and trailing slashes, and `.` segments. */
export function cleanPath(path: string): string {
  return path.replace(/(\/\.?)+(?=\/|$)/g, '') || (path === '' ? '' : '/');
}

/** The label of anonymous volumes. */
export const anonymousLabel = 'com.docker.volume.anonymous';

/** The propagation modes of a bind mount. */
export const propagations = ['private', 'rprivate', 'shared', 'rshared', 'slave', 'rslave'];
