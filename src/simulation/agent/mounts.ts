// Container mounts: validates them as the engine does, creates volumes on first use, and opens their
// files. A tmpfs mount is private to its container.

import type { FileAction } from '../container/files.ts';
import { sha256 } from '../model/encoding/sha256.ts';
import type { Labels, Mount } from '../model/spec.ts';
import {
  anonymousLabel,
  backingOf,
  cleanPath,
  createVolumeError,
  type VolumeSettings,
} from '../model/volume-options.ts';
import type { Container } from './container.ts';
import type { AgentContext } from './context.ts';

/** The files of a mount's source. A key is a path relative to it, such as `logs/today`. */
export interface MountFiles {
  /** The keys of all files at any depth, sorted. */
  list(): readonly string[];
  read(key: string): string | undefined;
  write(key: string, value: string): void;
  /** Deleting a file that does not exist has no effect. */
  delete(key: string): void;
}

/** A container has used a file or folder of a volume or bind mount. A removal is noted before it happens. */
export interface FilesNote {
  readonly kind: 'container.files';
  readonly action: FileAction;
  readonly source: string;
  /** The path in the source. */
  readonly key: string;
  /** The ID of the task whose own program acts. Empty for an exec, a standalone container or the daemon. */
  readonly taskId: string;
}

/** Volumes hold only files, so an empty folder is kept as a file of this name. */
export const folderMark = '.directory';

const unsimulatedPath =
  /^\/(?:(?:var(?:\/lib)?)?\/?$|(?:bin|dev|etc|lab|lib|proc|run|sys|usr|var\/(?:run|lib\/docker))(?:\/|$))/;

/** Whether the files at a bind mount's source are simulated. System directories and the script's folder are not. */
export function isSimulatedPath(path: string): boolean {
  return !unsimulatedPath.test(path);
}

type MountUser = Pick<Container, 'mounts' | 'phase'>;

/** The error for mounts that are invalid on any machine; undefined if they are valid. */
export function invalidMountError(mounts: readonly Mount[]): string | undefined {
  for (const { type, source, target } of mounts) {
    if (!target.startsWith('/')) return `invalid mount target, must be an absolute path: ${target}`;
    if (type === 'bind' && !source.startsWith('/')) {
      return `invalid bind mount source, must be an absolute path: ${source}`;
    }
    if (type === 'volume' && source.startsWith('/')) {
      return `invalid volume mount source, must not be an absolute path: ${source}`;
    }
    if (type === 'tmpfs' && source !== '') return 'invalid tmpfs source, source must be empty';
  }
  return undefined;
}

function isNamedVolume({ type, source }: Mount): boolean {
  return type === 'volume' && source !== '';
}

/** The name of an anonymous volume. It derives from the container's ID, so that it is the same after a reboot. */
function anonymousName(containerId: string, target: string): string {
  return sha256(`${containerId}:${target}`);
}

/**
 * The mounts of a container: those of its config, and a volume for each other `VOLUME` of its image. Volumes
 * without a source get a name (moby: daemon/create_unix.go).
 */
export function resolveMounts(
  containerId: string,
  mounts: readonly Mount[],
  imageVolumes: readonly string[],
): readonly Mount[] {
  if (mounts.length === 0 && imageVolumes.length === 0) return mounts;
  const implied = imageVolumes
    .map(cleanPath)
    .filter((path) => !mounts.some(({ target }) => cleanPath(target) === path))
    .map(
      (target): Mount => ({ type: 'volume', source: '', target, readOnly: false, driver: '', options: [] }),
    );
  return [...mounts, ...implied].map((mount) =>
    mount.type === 'volume' && mount.source === ''
      ? { ...mount, source: anonymousName(containerId, mount.target) }
      : mount,
  );
}

function anonymousMounts({ id, mounts }: Container): readonly Mount[] {
  return mounts.filter(({ source, target }) => source.length === 64 && source === anonymousName(id, target));
}

/**
 * Creates the anonymous volumes of a new container.
 * @returns the error of the first that cannot be created
 */
export function createAnonymousVolumes(context: AgentContext, container: Container): string | undefined {
  return ensureVolumes(context, anonymousMounts(container), [[anonymousLabel, '']]);
}

/** Removes the anonymous volumes of a removed container, unless another uses them (moby: daemon/mounts.go). */
export function removeAnonymousVolumes(
  context: AgentContext,
  container: Container,
  others: ReadonlyMap<string, Container>,
): void {
  for (const { source } of anonymousMounts(container)) {
    const isUsed = [...others.values()].some(({ mounts }) => mounts.some((each) => each.source === source));
    if (!isUsed) context.removeVolume(source);
  }
}

/**
 * Creates the named volumes that do not exist, with the options and labels of their mounts.
 * @returns the error of the first that cannot be created
 */
export function ensureVolumes(
  context: AgentContext,
  mounts: readonly Mount[],
  extraLabels: Labels = [],
): string | undefined {
  for (const { source, driver, options, volume } of mounts.filter(isNamedVolume)) {
    if (context.findVolume(source) !== undefined) continue;
    const settings = {
      driver: driver || 'local',
      options,
      labels: [...(volume?.labels ?? []), ...extraLabels],
    };
    const error = settings.driver === 'local' ? createVolumeError(source, options) : undefined;
    if (error !== undefined) return error;
    context.ensureVolume(source, settings);
  }
  return undefined;
}

/**
 * Mounts the volumes of a container that is about to start. A tmpfs volume starts empty unless another
 * container has it mounted.
 * @param containers all containers of the machine
 * @returns the error of the first volume that cannot be mounted
 */
export function mountVolumes(
  context: AgentContext,
  mounts: readonly Mount[],
  containers: Iterable<MountUser>,
): string | undefined {
  let users: readonly MountUser[] | undefined;
  for (const { source } of mounts.filter(isNamedVolume)) {
    const settings = context.findVolume(source);
    if (settings === undefined) continue;
    const directory = `/var/lib/docker/volumes/${source}/_data`;
    const error = mountError(context, settings, directory);
    if (error !== undefined) return `error while mounting volume '${directory}': ${error}`;
    if (backingOf(settings).kind !== 'tmpfs') continue;
    users ??= [...containers];
    if (isMounted(source, users)) continue;
    context.note({ kind: 'container.files', action: 'remove', source, key: '', taskId: '' });
    const files = context.openFiles(source);
    for (const key of files.list()) files.delete(key);
  }
  return undefined;
}

/** Whether one of the containers runs with this volume. */
export function isMounted(name: string, containers: readonly MountUser[]): boolean {
  return containers.some(
    ({ phase, mounts }) =>
      phase !== 'created' && phase !== 'exited' && mounts.some(({ source }) => source === name),
  );
}

/** The kernel's mount flags by option. All other options are passed to the file system as data. */
const mountFlags: ReadonlyMap<string, number> = new Map([
  ['defaults', 0],
  ['rw', 0],
  ['ro', 0x1],
  ['nosuid', 0x2],
  ['nodev', 0x4],
  ['noexec', 0x8],
  ['sync', 0x10],
  ['async', 0],
  ['noatime', 0x400],
  ['nodiratime', 0x800],
  ['bind', 0x1000],
  ['rbind', 0x5000],
]);

function mountError(context: AgentContext, settings: VolumeSettings, directory: string): string | undefined {
  const { device, o = '' } = Object.fromEntries(settings.options);
  if (settings.driver !== 'local' || device === undefined) return undefined;
  if (device === '') return 'missing device in volume options';
  const backing = backingOf(settings);
  const isMissing = backing.kind === 'bind' && !context.hasPath(backing.path);
  if (!isMissing && !(backing.kind === 'share' && backing.server === '')) return undefined;
  const options = o.split(',');
  const flags = options.reduce((all, option) => all | (mountFlags.get(option) ?? 0), 0);
  const data = options.filter((option) => !mountFlags.has(option)).join(',');
  const call = [
    `mount ${device}:${directory}`,
    ...(flags === 0 ? [] : [`flags: 0x${flags.toString(16)}`]),
    ...(data === '' ? [] : [`data: ${data.replace(/password=[^,]+/, 'password=********')}`]),
  ];
  return `failed to mount local volume: ${call.join(', ')}: ${isMissing ? 'no such file or directory' : 'invalid argument'}`;
}

/**
 * The files of a volume or a bind mount. The caller enforces `readOnly`.
 * @returns undefined for a mount whose files belong to the container, such as a tmpfs mount
 */
export function mountFiles(context: AgentContext, mount: Mount): MountFiles | undefined {
  if (mount.type !== 'bind' && !isNamedVolume(mount)) return undefined;
  return context.openFiles(mount.source, mount.volume?.subpath);
}

/** The error for a bind source that does not exist on this machine; undefined if all exist. */
export function missingSourceError(context: AgentContext, mounts: readonly Mount[]): string | undefined {
  const missing = mounts.find(({ type, source }) => type === 'bind' && !context.hasPath(source));
  return (
    missing && `invalid mount config for type "bind": bind source path does not exist: ${missing.source}`
  );
}
