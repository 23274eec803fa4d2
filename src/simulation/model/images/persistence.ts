// Decides whether the data of a server outlives its container.

import type { ServiceSpec } from '../spec.ts';
import { knownDatabasePath } from './embedded-database.ts';
import { type ImageProfile, rowOf } from './image-profile.ts';
import { isIn } from './known-images.ts';
import type { ServiceProfile } from './service-profile.ts';

/** A named volume or a bind mount. */
interface LastingMount {
  readonly target: string;
  readonly holdsData: boolean;
}

export interface MountedService {
  readonly spec: Pick<ServiceSpec, 'task'>;
  readonly profile: ServiceProfile;
  readonly storage: readonly LastingMount[];
}

/** The data mount that contains a path or lies below it, or any data mount if the path is unknown. */
export function mountNear<Mount extends LastingMount>(
  { storage }: { readonly storage: readonly Mount[] },
  path: string | undefined,
): Mount | undefined {
  return storage.find(
    ({ target, holdsData }) => holdsData && (path === undefined || isIn(path, target) || isIn(target, path)),
  );
}

/** Whether a new container looks for its data under another name. */
export function losesNodeName(service: MountedService): boolean {
  return service.profile.lacksNodeName && mountNear(service, undefined) !== undefined;
}

/** The paths at which the program is known to keep data. */
export function requiredPaths(profile: ImageProfile): readonly string[] | undefined {
  const database = knownDatabasePath(profile);
  return profile.data ?? (database === undefined ? undefined : [database]);
}

/** The data that no mount keeps, with its directory if that is known. Undefined if all is kept. */
export function unkeptData(service: MountedService): { readonly path: string | undefined } | undefined {
  const { spec, profile, storage } = service;
  const { isDatabase, needsVolume } = profile;
  const paths = requiredPaths(profile);
  // A tmpfs mount says that the data is disposable.
  if (
    !needsVolume ||
    spec.task.container.mounts.some(({ type, target }) => type === 'tmpfs' && holdsAny(target, paths))
  )
    return undefined;
  const { needsAllData } = rowOf(profile);
  const isKept = (path: string): boolean =>
    storage.some(({ target, holdsData }) => {
      if (!holdsData) return false;
      // A server other than a database often gets a volume for just the part of its directory that matters.
      return isIn(path, target)
        ? hidingVolume(service, target, path) === undefined
        : !isDatabase && isIn(target, path);
    });
  const isPersisted =
    paths === undefined
      ? storage.some(({ target, holdsData }) => holdsData && (!isDatabase || holdsAny(target, paths)))
      : needsAllData
        ? paths.every(isKept)
        : paths.some(isKept);
  if (isPersisted) return undefined;
  const lost = paths?.filter((each) => !isKept(each)) ?? [];
  return { path: lost.find((each) => mountNear(service, each) !== undefined) ?? lost[0] };
}

/** The anonymous volume, from the image or the spec, that lies between a mount and a directory below that mount. */
export function hidingVolume(
  { profile, spec, storage }: MountedService,
  target: string,
  path: string,
): string | undefined {
  const anonymous = spec.task.container.mounts.flatMap((mount) => (mount.source === '' ? mount.target : []));
  return [...(profile.build?.volumes ?? []), ...anonymous].find(
    (volume) =>
      isIn(path, volume) &&
      isIn(volume, target) &&
      !storage.some((each) => isIn(each.target, volume) && isIn(volume, each.target)),
  );
}

function holdsAny(target: string, paths: readonly string[] | undefined): boolean {
  return paths?.some((path) => isIn(path, target)) ?? !/\/(?:tmp|run|shm)\b/.test(target);
}

/** The path for data that ends with its container and has no directory of its own. */
export const wholeContainer = '/';

/** The path of the data that ends with a container, as `lab program` takes it. */
export function unkeptPath(service: MountedService): string | undefined {
  const unkept = losesNodeName(service) ? { path: undefined } : unkeptData(service);
  return unkept && (unkept.path ?? wholeContainer);
}
