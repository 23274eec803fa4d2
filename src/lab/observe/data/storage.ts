// Classifies mounts: whether every machine sees the same files, and whether they hold data.

import { hasPath } from '../../../simulation/cluster/daemon/volumes.ts';
import type { ImageProfile } from '../../../simulation/model/images/image-profile.ts';
import { isIn, knownImages } from '../../../simulation/model/images/known-images.ts';
import type { Mount } from '../../../simulation/model/spec.ts';
import { backingOf } from '../../../simulation/model/volume-options.ts';

/** What is known about the files of a program. */
export type DataProfile = Pick<ImageProfile, 'data' | 'writer' | 'embeddedDatabase' | 'isProxy'>;

/** Whether a program keeps data for other services, as a database or a queue does. */
export function isStore({ writer, embeddedDatabase }: DataProfile): boolean {
  return writer !== 'any' && embeddedDatabase === undefined;
}

/** `shared`: all machines mount the same file system there. `local`: each machine has its own, if any. */
export type PathScope = 'shared' | 'local';

/** A mount whose content outlives the container. */
export interface Storage extends Pick<Mount, 'source' | 'target' | 'readOnly'> {
  readonly type: 'volume' | 'bind';
  /** The source as the stack file writes it, such as `./site.conf`. */
  readonly name: string;
  /** `system`: a path that every machine has, such as the Docker socket. */
  readonly scope: PathScope | 'system';
  /** Whether `scope` is a guess: the source is a host path or an external volume with no scope set by the user. */
  readonly isScopeGuessed: boolean;
  /** Whether the service writes files there that it needs later. */
  readonly holdsData: boolean;
}

/** The user's settings by host path or volume name. A path includes everything below it. */
export type StorageSettings = ReadonlyMap<string, PathScope>;

export function storageOf(
  mount: Mount,
  {
    name,
    isExternal,
    folder,
  }: { readonly folder?: string | undefined; readonly name: string; readonly isExternal: boolean },
  profile: DataProfile,
  settings: StorageSettings,
): Storage | undefined {
  const { type, source, target, readOnly, driver, options } = mount;
  if (source === '' || type === 'tmpfs' || type === 'npipe') return undefined;
  const stated = configuredScope(name, settings);
  const scope =
    stated ??
    (type === 'bind'
      ? pathScope(source, settings, folder, !readOnly && isKnownData(target, profile))
      : type === 'cluster'
        ? 'shared'
        : volumeScope(driver, new Map(options), settings));
  const holdsData =
    !readOnly &&
    scope !== 'system' &&
    backingOf(mount).kind !== 'tmpfs' &&
    isDataTarget(target, profile) &&
    !(type === 'bind' && profile.data === undefined && isSettingsDirectory(target));
  const path = type === 'bind' ? source : boundDevice(new Map(options));
  return {
    type: type === 'bind' ? 'bind' : 'volume',
    source,
    target,
    readOnly,
    name,
    scope,
    isScopeGuessed:
      stated === undefined &&
      (path === undefined ? isExternal : configuredScope(path, settings) === undefined),
    holdsData,
  };
}

/** Path components that suggest a network file system. */
const sharedPath =
  /(?:^|[/_.-])(?:nfs|gluster|gfs|ceph|cifs|smb|efs|nas|shared?|moosefs|seaweed|juicefs)(?:fs)?\d*(?:$|[/_.-])/i;
/** Paths that the operating system or Docker maintains on each machine. */
const systemPath =
  /^\/(?:dev|proc|sys|run|boot|var\/(?:run|log|lib\/(?:docker|containerd))|lib\/modules|usr\/(?:share|bin))(?:\/|$)|^\/etc\/(?:os-release|lsb-release|machine-id|hostname|hosts|passwd|group|resolv\.conf|ssl\/certs)\/?$/;

/** Folders that exist on every machine, but hold users' files rather than the system's. */
const userFolder = /^\/(?:home|media|mnt|opt|root|srv)\/*$/;

/**
 * @param folder the stack file's folder. It is part of a relative mount's path, but its name is not a hint.
 * @param hasData whether a server is known to keep its data there. If so, the scope is never `system`.
 */
export function pathScope(
  path: string,
  settings: StorageSettings,
  folder = '',
  hasData = false,
): Storage['scope'] {
  const configured = configuredScope(path, settings);
  if (configured !== undefined) return configured;
  const isSystem = systemPath.test(path) || (hasPath({ volumes: new Map() }, path) && !userFolder.test(path));
  if (isSystem && !hasData) return 'system';
  const steps = path.split('/').filter((step, i) => step !== folder.split('/')[i]);
  return sharedPath.test(steps.join('/')) ? 'shared' : 'local';
}

/** The user's setting for the longest configured path that contains this one. */
export function configuredScope(path: string, settings: StorageSettings): PathScope | undefined {
  const matches = [...settings].filter(([parent]) => isIn(path, parent));
  return matches.sort(([a], [b]) => b.length - a.length)[0]?.[1];
}

/** A volume from a plugin or on a file server is shared: its task sees the same files on any machine. */
export function volumeScope(
  driver: string,
  options: ReadonlyMap<string, string>,
  settings: StorageSettings,
): PathScope {
  if (driver !== '' && driver !== 'local') return driver.includes('local-persist') ? 'local' : 'shared';
  if (/nfs|cifs|smb|gluster|ceph/i.test(options.get('type') ?? '')) return 'shared';
  const device = boundDevice(options);
  return device !== undefined && pathScope(device, settings) === 'shared' ? 'shared' : 'local';
}

/** The host directory behind a volume with `o: bind`. */
export function boundDevice(options: ReadonlyMap<string, string>): string | undefined {
  return /\br?bind\b/.test(options.get('o') ?? '') ? options.get('device') : undefined;
}

/** Directories in a container whose content is conventionally disposable. */
const disposableTarget = /\/(?:te?mp|\.?cache|logs?|run|node_modules|static|staticfiles)(?:\/|$)/;
/** Mounts of a single settings file, which are often not marked read-only. */
const settingsFile =
  /\.(?:conf|cfg|cnf|ini|ya?ml|toml|xml|properties|pem|crt|key|sh|sql|template|hcl|vcl|alloy|env|htpasswd|php|js|py|html|txt)$|\/\w+file$/;

const serverSettings = [...knownImages.values()].flatMap(({ settingsDirectory }) => settingsDirectory ?? []);

/** Directories that the operator fills, if they are mounted from the host. */
function isSettingsDirectory(target: string): boolean {
  const path = target.replace(/\/$/, '');
  return /[/_](?:ssl|tls|secrets|conf\.d|provisioning)$/.test(path) || serverSettings.includes(path);
}

export function isSettingsFile(target: string): boolean {
  return settingsFile.test(target);
}

function isKnownData(target: string, { data = [] }: DataProfile): boolean {
  return data.some((path) => isIn(path, target));
}

export function isDataTarget(target: string, profile: DataProfile): boolean {
  const { data, embeddedDatabase, isProxy } = profile;
  if (data !== undefined) return data.some((path) => isIn(path, target) || isIn(target, path));
  if (embeddedDatabase !== undefined && isIn(embeddedDatabase, target)) return true;
  if (isSettingsFile(target) || target.includes('initdb.d')) return false;
  // Databases and queues have data directories with names such as `log`.
  return (isStore(profile) && !isProxy && !isIn(target, '/var/log')) || !disposableTarget.test(target);
}
