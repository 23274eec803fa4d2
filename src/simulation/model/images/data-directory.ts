// Infers a service's data directories from its command, environment and mounts.

import type { ContainerSpec } from '../spec.ts';
import { type ImageProfile, rowOf } from './image-profile.ts';
import { isIn, optionValue } from './known-images.ts';

type Options = Pick<ContainerSpec, 'command' | 'args' | 'env'>;

/** The command and the environment as one string. Flags come first, because they override variables. */
export function settingsOf({ command, args, env }: Options): string {
  return [...command, ...args, ...env].join(' ');
}

/**
 * Returns the profile with the data directories of this container.
 * @param hasUnreadOptions whether the container has variables in an `env_file` or a Dockerfile
 */
export function withDataDirectory(
  profile: ImageProfile,
  container: Options & Pick<ContainerSpec, 'mounts'>,
  hasUnreadOptions: boolean,
): ImageProfile {
  const { data, isDataGuessed, isRebuilt } = profile;
  if (data?.length === 0 || profile.stated.data !== undefined) return profile;
  const settings = settingsOf(container);
  const { dataOptions, dataWith: [option, other] = [] } = rowOf(profile);
  const paths = dataOptions === undefined ? undefined : optionValue(settings, dataOptions)?.split(',');
  if (paths !== undefined)
    return { ...profile, data: paths.every((path) => path.startsWith('/')) ? paths : undefined };
  const isConfirmed = container.mounts.some(({ target }) => isNearData(target, data));
  // If no mount holds the data, an unread option probably makes the data directory unnecessary.
  const isLikely = other?.length === 0 && hasUnreadOptions && !isConfirmed;
  if (!isRebuilt && (isLikely || option?.test(settings))) return { ...profile, data: other };
  return isDataGuessed && !isConfirmed ? { ...profile, data: undefined } : profile;
}

/** Whether a mount contains one of the data directories, or lies below one. */
export function isNearData(target: string, data: readonly string[] = []): boolean {
  return data.some((path) => isIn(path, target) || isIn(target, path));
}

/** Settings files and folders of a server, as opposed to its scripts and certificates. */
const serverSettings =
  /\.(?:conf|cfg|cnf|ini|ya?ml|toml|xml|properties|hcl|json)$|^\/etc\/(?!localtime|timezone|ssl)|\/conf(?:ig|\.d)?\/?$/;

/** The path of a settings file that can move the data directory, or put the data in another store. */
export function settingsFileOf(profile: ImageProfile, container: ContainerSpec): string | undefined {
  if (rowOf(profile).hasFixedData) return undefined;
  const { mounts, configs, secrets, command, args } = container;
  const named = [...command, ...args].flatMap((word) => word.split(/[\s=]/));
  return [...named, ...[...configs, ...secrets, ...mounts].map(({ target }) => target)].find(
    (path) => serverSettings.test(path) && !/initdb\.d|provisioning|dashboards/.test(path),
  );
}
