// Looks up what the settings of a project say about an image.

import { untagged } from '../../../simulation/model/images/image.ts';
import type { ImageSettings } from '../../../simulation/model/images/image-profile.ts';

/** @param overrides by image name, with or without the tag */
export function settingsOfImage(
  image: string,
  overrides: ReadonlyMap<string, ImageSettings>,
): ImageSettings | undefined {
  return overrides.get(image) ?? overrides.get(untagged(image));
}
