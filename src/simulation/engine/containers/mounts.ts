// Builds the mounts of a standalone container from the `Binds`, `Mounts`, `Tmpfs`, `Volumes` and `VolumesFrom` of its
// create request (moby: daemon/volumes.go and volume/mounts/linux_parser.go).

import { invalidMountError } from '../../agent/mounts.ts';
import { quote } from '../../model/encoding/quote.ts';
import { attempt } from '../../model/failure.ts';
import type { Mount } from '../../model/spec.ts';
import { propagations } from '../../model/volume-options.ts';
import { absolute } from '../../text/path.ts';
import type * as api from '../api.ts';
import { invalid, notSimulatedOption, RequestFailure } from '../failure.ts';
import type { Engine } from '../node.ts';
import { fromMount } from '../wire/container-spec.ts';
import { findContainer } from './local-containers.ts';
import type { AdjustedRequest } from './request-versions.ts';

/** The options in the mode of a bind, such as `ro,z`. A mode may have at most one option of each group. */
const modeGroups = [
  ['ro', 'rw'],
  ['z', 'Z'],
  ['nocopy'],
  ['consistent', 'cached', 'delegated'],
  propagations,
];

/** @throws RequestFailure 400 */
export function mountsOfRequest(
  engine: Engine,
  { Volumes, HostConfig: host }: AdjustedRequest,
): readonly Mount[] {
  const withDriver = (mount: Mount): Mount =>
    mount.type === 'volume' ? { ...mount, driver: host.VolumeDriver } : mount;
  const named = [
    ...(host.Binds ?? []).map(parseBind).map(withDriver),
    ...(host.Mounts ?? []).map(readMount),
    ...Object.entries(host.Tmpfs ?? {}).map(([target, options]) =>
      mountOf('tmpfs', '', target, options.split(',')),
    ),
  ];
  const duplicate = named.find(
    ({ target }, index) => named.findIndex((other) => other.target === target) < index,
  );
  if (duplicate !== undefined) throw invalid(`Duplicate mount point: ${duplicate.target}`);
  const anonymous = Object.keys(Volumes ?? {}).map((target) => withDriver(mountOf('volume', '', target, [])));
  const borrowed = (host.VolumesFrom ?? []).flatMap((text) => borrowedMounts(engine, text)).reverse();
  // The first mount for a target wins.
  const mounts = [...named, ...borrowed, ...anonymous].filter(
    ({ target }, index, all) => all.findIndex((other) => other.target === target) === index,
  );
  for (const mount of mounts) {
    const error = mountError(mount);
    if (error !== undefined) throw invalid(error);
  }
  return mounts;
}

/** The volume and bind mounts that `--volumes-from CONTAINER[:MODE]` copies from another container. */
function borrowedMounts(engine: Engine, text: string): readonly Mount[] {
  const [key = '', mode] = text.split(':');
  if (key === '') throw invalid('volumes-from specification cannot be an empty string');
  const isReadOnly = readMode(mode).includes('ro');
  const found = attempt(RequestFailure, () => findContainer(engine, key));
  if (found === undefined) throw invalid(`No such container: ${key}`);
  return found.container.mounts
    .filter(({ type }) => type === 'volume' || type === 'bind')
    .map((mount) => ({ ...mount, readOnly: mount.readOnly || isReadOnly }));
}

function readMode(mode = ''): readonly string[] {
  const words = mode === '' ? [] : mode.split(',');
  const groups = words.map((word) => modeGroups.findIndex((group) => group.includes(word)));
  if (groups.includes(-1) || new Set(groups).size < groups.length) throw invalid(`invalid mode: ${mode}`);
  return words;
}

function readMount(mount: api.Mount): Mount {
  const { Type = '' } = mount;
  if (Type === 'image') throw notSimulatedOption('a mount of type image');
  const reason = mountSpecError(mount);
  if (reason !== undefined) throw invalid(`invalid mount config for type ${quote(Type)}: ${reason}`);
  return fromMount(mount);
}

function mountSpecError(mount: api.Mount): string | undefined {
  const { Type = '', Source = '', Target = '', ReadOnly, BindOptions, VolumeOptions, TmpfsOptions } = mount;
  const { Subpath = '' } = VolumeOptions ?? {};
  const { Propagation = '' } = BindOptions ?? {};
  const [option] = TmpfsOptions?.Options?.find(([name]) => name !== 'exec' && name !== 'noexec') ?? [];
  if (Target === '') return 'field Target must not be empty';
  if (!['bind', 'volume', 'tmpfs'].includes(Type)) return 'mount type unknown';
  if (Type === 'bind' && Source === '') return 'field Source must not be empty';
  if (Propagation !== '' && !propagations.includes(Propagation))
    return `invalid propagation mode: ${Propagation}`;
  if (mount.ImageOptions !== undefined) return 'field ImageOptions must not be specified';
  if (Type === 'bind' && !Source.startsWith('/'))
    return `invalid mount path: '${Source}' mount path must be absolute`;
  if (Subpath !== '' && Source === '') return 'must not set Subpath when using anonymous volumes';
  if (!`${absolute(Subpath, '/volume')}/`.startsWith('/volume/'))
    return 'subpath must be a relative path within the volume';
  if (Type === 'volume' && ReadOnly && Source === '')
    return 'must not set ReadOnly mode when using anonymous volumes';
  if (Type === 'tmpfs' && Source !== '') return 'field Source must not be specified';
  return option && `invalid option: ${option}`;
}

function mountOf(type: Mount['type'], source: string, target: string, options: readonly string[]): Mount {
  return { type, source, target, readOnly: options.includes('ro'), driver: '', options: [] };
}

/** `SOURCE:TARGET[:MODE]`, or a target alone for an anonymous volume. */
function parseBind(text: string): Mount {
  const parts = text.split(':');
  const [source = '', target, mode] = parts;
  if (source === '' || parts.length > 3) throw invalid(`invalid volume specification: '${text}'`);
  if (target === undefined) return mountOf('volume', '', source, []);
  const options = readMode(mode);
  const propagation = options.find((option) => propagations.includes(option)) ?? 'rprivate';
  const mount = source.startsWith('/')
    ? { ...mountOf('bind', source, target, options), bind: { propagation, createMountpoint: true } }
    : mountOf('volume', source, target, options);
  const error = targetError(mount);
  if (error !== undefined) throw invalid(`invalid volume specification: '${text}': ${error}`);
  return mount;
}

function targetError({ type, target }: Mount): string | undefined {
  const prefix = `invalid mount config for type "${type}"`;
  if (target === '/') return `${prefix}: invalid specification: destination can't be '/'`;
  return target.startsWith('/')
    ? undefined
    : `${prefix}: invalid mount path: '${target}' mount path must be absolute`;
}

function mountError(mount: Mount): string | undefined {
  const { type, source, driver } = mount;
  const error = targetError(mount) ?? invalidMountError([mount]);
  if (error !== undefined || type !== 'volume') return error;
  if (driver !== '' && driver !== 'local') {
    return `create ${source}: error looking up volume plugin ${driver}: plugin ${quote(driver)} not found`;
  }
  if (source === '' || /^[a-zA-Z0-9][a-zA-Z0-9_.-]+$/.test(source)) return undefined;
  return `create ${source}: ${quote(source)} includes invalid characters for a local volume name, only "[a-zA-Z0-9][a-zA-Z0-9_.-]" are allowed. If you intended to pass a host directory, use absolute path`;
}
