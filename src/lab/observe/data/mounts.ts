// Finds where a container keeps its data. The paths come from `lab program --data` or a project, if either describes
// the program. Otherwise they are inferred from the mounts and the image's profile, by the rules in storage.ts.

import { SwarmView } from '../../../simulation/cluster/swarm-view.ts';
import type { NodeMemory, SwarmWorld } from '../../../simulation/cluster/types.ts';
import { settingsFileOf, settingsOf } from '../../../simulation/model/images/data-directory.ts';
import { rowOf } from '../../../simulation/model/images/image-profile.ts';
import { isIn, peerOptions } from '../../../simulation/model/images/known-images.ts';
import { unkeptData, unkeptPath, wholeContainer } from '../../../simulation/model/images/persistence.ts';
import {
  type ServiceProfile,
  serviceProfile,
  type TaskOfService,
} from '../../../simulation/model/images/service-profile.ts';
import type { Task } from '../../../simulation/model/objects.ts';
import type { ContainerSpec, Mount, ServiceSpec } from '../../../simulation/model/spec.ts';
import { backingOf } from '../../../simulation/model/volume-options.ts';
import { servicePrograms } from '../programs.ts';
import { type Storage, storageOf } from './storage.ts';

/** A path in a container whose files a later task may need. */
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

/** @param actual the container's mounts, including the volumes of its image, with templates expanded */
export function dataMountsOf(
  world: SwarmWorld,
  task: TaskOfService & Pick<Task, 'serviceId'>,
  actual: readonly Mount[],
  memory: NodeMemory | undefined,
): readonly DataMount[] {
  const { spec, serviceId } = task;
  const { name } = task.serviceAnnotations;
  const declared = spec.container.mounts;
  const described = describedData(world, name);
  const profile = serviceProfile(task);
  if (described.length + actual.length === 0 && !profile.needsVolume) return [];
  // An existing volume keeps the options with which it was created.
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
  const hasPeers = peers.length > 0 || (described.length === 0 && namesPeers(profile, spec.container));
  const at = (path: string, isEssential: boolean, isShared: boolean): DataMount => {
    const mount = mountAt(mounts, path);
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

  // Find the volumes that the image declares for something other than its data, such as logs.
  const side = (profile.build?.volumes ?? []).filter(
    (volume) =>
      !profile.data?.some((path) => isIn(path, volume)) && !declared.some(({ target }) => target === volume),
  );
  const storage = mounts.filter(outlivesContainer).flatMap((mount) => storageAt(mount, profile) ?? []);
  const unkept = unkeptPath({ spec: { task: spec }, profile, storage });
  const found = mounts.flatMap((mount) => {
    const { type, target, readOnly } = mount;
    const { holdsData = false, scope } = storageAt(mount, profile) ?? {};
    if (type === 'volume' ? profile.kind !== undefined && side.includes(target) : !holdsData) return [];
    // A volume that only the image of a cache declares does not show that the user wants to keep its files.
    const isWanted = unkept !== undefined || declared.some((each) => each.target === target);
    return at(target, holdsData && isWanted && !readOnly, scope === 'shared');
  });
  if (unkept === undefined || found.some(({ isEssential, source }) => isEssential && source === ''))
    return found;
  // A settings file may have moved the data directory to another mount.
  const file = profile.lacksNodeName ? undefined : settingsFileOf(profile, spec.container);
  const mayBeMoved =
    file !== undefined &&
    storage.some(({ readOnly, scope, target }) => !readOnly && scope !== 'system' && !isIn(file, target));
  return mayBeMoved ? found : [...found, at(unkept, true, false)];
}

/** The innermost mount that contains a path. */
export function mountAt(mounts: readonly Mount[], path: string): Mount | undefined {
  return mounts
    .filter(({ target }) => isIn(path, target))
    .sort((a, b) => b.target.length - a.target.length)[0];
}

/** Whether the data is in a volume, but under a hostname that the next container will not have. */
export function isUnderHostname({ path, task }: { readonly path: string; readonly task: Task }): boolean {
  return path === wholeContainer && serviceProfile(task).lacksNodeName;
}

function storageAt(mount: Mount, profile: ServiceProfile): Storage | undefined {
  return storageOf(mount, { name: mount.source, isExternal: false }, profile, new Map());
}

/** The directory in which a server has the only copy of its data, if no mount keeps it. */
export function unmountedPath(spec: ServiceSpec): string | undefined {
  const profile = serviceProfile(spec);
  const storage = spec.task.container.mounts.flatMap((mount) => storageAt(mount, profile) ?? []);
  return unkeptData({ spec, profile, storage })?.path;
}

/** Whether the program corrupts its files if a second process writes to them. */
export function needsOwnFiles(task: TaskOfService): boolean {
  return serviceProfile(task).writer !== 'any';
}

function namesPeers(profile: ServiceProfile, container: ContainerSpec): boolean {
  const options = settingsOf(container);
  return (
    profile.isClustered && [peerOptions, rowOf(profile).clusteredWith].some((each) => each?.test(options))
  );
}

/** A volume in memory keeps its files only while another container mounts it. */
function isMountedByOther(world: SwarmWorld, serviceId: string, volume: string): boolean {
  return (SwarmView.of(world).state()?.list('service') ?? []).some(
    ({ id, spec }) => id !== serviceId && spec.task.container.mounts.some(({ source }) => source === volume),
  );
}
