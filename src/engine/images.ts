// The local images of a machine as the API reports them. Image sizes are not simulated.

import { findImage, imageIdOf, type LocalImage, noSuchImageError } from '../agent/local-images.ts';
import { canonicalImage, parseImage } from '../model/image.ts';
import type * as api from './api.ts';
import { RequestFailure } from './failure.ts';
import { type Engine, volatileStateOf } from './node.ts';

/** The local images, sorted by first reference. Docker leaves the order of equally old images unspecified. */
export function listLocalImages(engine: Engine): readonly LocalImage[] {
  const first = ({ references, digest }: LocalImage): string => references[0] ?? digest;
  return [...volatileStateOf(engine).images.values()].sort((a, b) => (first(a) < first(b) ? -1 : 1));
}

/**
 * Finds an image by reference or ID prefix.
 * @throws RequestFailure 404, or ParseFailure if the key is neither
 */
export function requireImage(engine: Engine, key: string): LocalImage {
  const { images } = volatileStateOf(engine);
  const image = images.get(findImage(images, key) ?? '');
  if (image === undefined) throw new RequestFailure(404, noSuchImageError(key));
  return image;
}

/** An image's references, sorted by canonical name and split into tags and digests. */
export function referencesOf({ references }: Pick<LocalImage, 'references'>): {
  readonly all: readonly string[];
  readonly tags: readonly string[];
  readonly digests: readonly string[];
} {
  const full = (reference: string): string => canonicalImage(parseImage(reference));
  const all = [...references].sort((a, b) => (full(a) < full(b) ? -1 : 1));
  return {
    all,
    tags: all.filter((reference) => !reference.includes('@')),
    digests: all.filter((reference) => reference.includes('@')),
  };
}

/** The build time of every image: virtual time 0, in microseconds since 1970. */
export function builtAt(engine: Engine): number {
  return engine.epoch();
}

export function toImageSummary(engine: Engine, image: LocalImage): api.ImageSummary {
  const { tags, digests } = referencesOf(image);
  return {
    Containers: -1,
    Created: Math.floor(builtAt(engine) / 1_000_000),
    Id: imageIdOf(image.digest),
    Labels: null,
    ParentId: '',
    RepoDigests: digests,
    RepoTags: tags,
    SharedSize: -1,
    Size: 0,
  };
}
