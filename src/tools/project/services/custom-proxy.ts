// Recognizes a proxy in an image of another name. Plugins and settings files are usually built into one's own image.

import { knownImages } from '../../../simulation/model/images/known-images.ts';
import type { ContainerSpec } from '../../../simulation/model/spec.ts';
import { settingsOf } from './data-directory.ts';
import { type ImageProfile, type ImageSettings, profileOf, untagged } from './images.ts';

/** The profile of an image, or that of the proxy which this container shows it to be. */
export function profileWithProxy(
  image: string,
  stated: ImageSettings | undefined,
  container: ContainerSpec,
): ImageProfile {
  const profile = profileOf(image, stated);
  if (profile.kind !== undefined && !(profile.isProxy && profile.isRebuilt)) return profile;
  const hasSocket = container.mounts.some(({ source }) => source.endsWith('/docker.sock'));
  const names = hasSocket ? [image, stated?.base ?? ''].map(untagged) : [];
  const [kind] =
    [...knownImages].find(
      ([, { customBuild }]) =>
        customBuild?.options.test(settingsOf(container)) ||
        names.some((name) => customBuild?.name.test(name)),
    ) ?? [];
  return kind === undefined ? profile : profileOf(image, stated, kind);
}
