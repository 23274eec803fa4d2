// Where a container keeps its data. A program that `lab program --data` or a project has described says so itself.
// For any other, the mounts and the table of well-known images decide, by the rules that projects use (storage.ts).

import { SwarmView } from '../../../simulation/cluster/swarm-view.ts';
import type { NodeMemory, SwarmWorld } from '../../../simulation/cluster/types.ts';
import { parseImage } from '../../../simulation/model/images/image.ts';
import {
  buildOf,
  dataDirectories,
  movesData,
  peerOptions,
  rowOfImage,
  sideVolumes,
  unmountedData,
} from '../../../simulation/model/images/known-images.ts';
import type { Task } from '../../../simulation/model/objects.ts';
import type { ContainerSpec, Mount } from '../../../simulation/model/spec.ts';
import { backingOf } from '../../../simulation/model/volume-options.ts';
import { servicePrograms } from '../programs.ts';
import { type DataProfile, isIn, storageOf } from './storage.ts';

/** A path in a container whose files a later task may miss. */
export interface DataMount {
  readonly path: string;
  /** The volume or folder. Empty if the files end with the container. */
  readonly source: string;
  /** The mount that contains the path. An anonymous volume has its generated name here. */
  readonly mount: Mount | undefined;
  /** Every machine sees the same files. */
  readonly isShared: boolean;
  /** False for a volume of logs, a cache, read-only files or the like, which a service can usually do without. */
  readonly isEssential: boolean;
  /** The program copies its data among the members of a cluster. */
  readonly hasPeers: boolean;
}

/** The paths that the program of a service names as its data. */
export function describedData(world: SwarmWorld, service: string): readonly string[] {
  const program = servicePrograms(world).get(service);
  return program === undefined ? [] : [...program.data, ...program.sharedData];
}

/** @param actual the mounts of the container, which has the volumes of its image too, and whose templates are expanded */
export function dataMountsOf(
  world: SwarmWorld,
  { spec, serviceId, serviceAnnotations: { name } }: Pick<Task, 'spec' | 'serviceId' | 'serviceAnnotations'>,
  actual: readonly Mount[],
  memory: NodeMemory | undefined,
): readonly DataMount[] {
  const { image, command, args, env, configs, mounts: declared } = spec.container;
  const described = describedData(world, name);
  if (described.length + actual.length === 0 && !needsVolume(image)) return [];
  const options = [...command, ...args, ...env];
  const profile = profileOf(image, options);
  // An existing volume keeps the options of its creation.
  const mounts = actual.map((mount): Mount => {
    const { driver, options } = memory?.volumeInfo.get(mount.source) ?? mount;
    return { ...mount, driver, options };
  });
  const outlivesContainer = (mount: Mount): boolean => {
    const { source = '' } = declared.find(({ target }) => target === mount.target) ?? {};
    if (source === '' || source.includes('.Task.ID')) return false;
    return backingOf(mount).kind !== 'tmpfs' || isMountedByOther(world, serviceId, source);
  };
  const { sharedData = [], peers = [] } = servicePrograms(world).get(name) ?? {};
  const hasPeers = peers.length > 0 || (described.length === 0 && profile.hasPeers);
  const storageAt = (mount: Mount) =>
    storageOf(mount, { name: mount.source, isExternal: false }, profile, new Map());
  const at = (path: string, isEssential: boolean, isShared: boolean): DataMount => {
    const [mount] = mounts
      .filter(({ target }) => isIn(path, target))
      .sort((a, b) => b.target.length - a.target.length);
    const source = mount !== undefined && outlivesContainer(mount) ? mount.source : '';
    const isOnServer = mount !== undefined && backingOf(mount).kind === 'share';
    return {
      path,
      source,
      mount,
      isEssential,
      hasPeers,
      isShared: source !== '' && (isShared || isOnServer),
    };
  };
  if (described.length > 0) return described.map((path) => at(path, true, sharedData.includes(path)));

  const side = sideVolumes(image, options).filter((path) => !declared.some(({ target }) => target === path));
  // An anonymous volume hides the part of another mount that lies below it.
  const anonymous = mounts.filter(
    (each) =>
      each.type === 'volume' &&
      !outlivesContainer(each) &&
      !side.includes(each.target) &&
      !declared.some(({ target }) => target === each.target),
  );
  const lasting = mounts
    .filter((each) => outlivesContainer(each) && !anonymous.some(({ target }) => isIn(target, each.target)))
    .map(({ target }) => target);
  const unkept = unmountedData(image, options, lasting);
  const needsUnkept = unkept !== undefined && runsServer(spec.container) && !profile.isFollower;
  const found = mounts.flatMap((mount) => {
    const { type, target, readOnly } = mount;
    const { holdsData = false, scope } = storageAt(mount) ?? {};
    if (type === 'volume' ? profile.isKnown && side.includes(target) : !holdsData) return [];
    // The volume that the image of a cache declares is no sign that the user wants to keep its files.
    const isWanted = needsUnkept || declared.some((each) => each.target === target);
    return at(target, holdsData && isWanted && !readOnly, scope === 'shared');
  });
  // A config or a bind mount may have settings that move the data directory.
  const mayBeMoved = configs.length > 0 || mounts.some(({ type }) => type === 'bind');
  if (
    unkept === undefined ||
    mayBeMoved ||
    found.some(({ path }) => isIn(unkept, path) || isIn(path, unkept))
  )
    return found;
  // A tmpfs mount says that the data is disposable.
  return [...found, at(unkept, needsUnkept && !mounts.some(({ target }) => isIn(unkept, target)), false)];
}

/** Whether the program corrupts its files if a second process writes to them. */
export function needsOwnFiles({ spec: { container } }: Pick<Task, 'spec'>): boolean {
  return (rowOfImage(container.image).writer ?? 'any') !== 'any' && runsServer(container);
}

/** The image of a database can run a client instead. Its server gets only flags, or starts as in the image. */
function runsServer({ image, command, args }: ContainerSpec): boolean {
  const [program = '-'] = [...command, ...args];
  const { entrypoint = [], cmd = [] } = buildOf(image) ?? {};
  return (
    program.startsWith('-') ||
    entrypoint.length + cmd.length === 0 ||
    [...entrypoint, ...cmd].includes(program)
  );
}

function profileOf(
  image: string,
  options: readonly string[],
): DataProfile & Readonly<Record<'isKnown' | 'hasPeers' | 'isFollower', boolean>> {
  const { path, tag = 'latest' } = parseImage(image);
  const row = rowOfImage(image);
  const { writer = 'any', isProxy = false, embeddedDatabase } = row;
  const has = (option: RegExp | undefined): boolean => option?.test(options.join(' ')) === true;
  return {
    data: movesData(row, options) || has(row.dataWith?.[0]) ? undefined : dataDirectories(row, path, tag),
    writer,
    isProxy,
    embeddedDatabase,
    isKnown: row.names !== undefined,
    hasPeers: has(row.clusteredWith) || (row.isClustered === true && has(peerOptions) && !has(row.aloneWith)),
    isFollower: has(row.followerWith),
  };
}

/** By image. The table is searched with many patterns, and most containers have no data. */
const imagesWithData = new Map<string, boolean>();

export function needsVolume(image: string): boolean {
  let needs = imagesWithData.get(image);
  if (needs === undefined) {
    const { isDatabase, needsVolume, persistsWith } = rowOfImage(image);
    needs = isDatabase === true || needsVolume === true || persistsWith !== undefined;
    imagesWithData.set(image, needs);
  }
  return needs;
}

/** A volume in memory keeps its files only while another container mounts it. */
function isMountedByOther(world: SwarmWorld, serviceId: string, volume: string): boolean {
  return (SwarmView.of(world).state()?.list('service') ?? []).some(
    ({ id, spec }) => id !== serviceId && spec.task.container.mounts.some(({ source }) => source === volume),
  );
}
