// A machine's local image store. It belongs to the engine, so a machine outside a swarm has one too.

import { hexOf } from '../model/encoding/hex.ts';
import {
  familiarImage,
  type ImageReference,
  parseImage,
  tryParseImage,
  withDefaultTag,
} from '../model/images/image.ts';
import { imageName } from '../model/images/image-behaviour.ts';
import type { ImageOrigin } from '../model/images/image-config.ts';
import { memoized } from '../model/memoized.ts';
import { compare } from '../text/text.ts';

export interface LocalImage extends ImageOrigin {
  /** The digest of its manifest. The image ID is derived from it. */
  readonly digest: string;
  /** Its tags and digests in familiar form: `app:1`, `app@sha256:...`. */
  readonly references: readonly string[];
}

/** Keyed by image ID, the digest of the image's configuration: `sha256:...`. */
export type LocalImages = Map<string, LocalImage>;

export const imageIdOf = memoized((digest) => `sha256:${hexOf(digest, 64)}`);

const storedAs = memoized((text) => storedReference(parseImage(text)));

/** Whether a string is a full image ID. */
export function isImageId(text: string): boolean {
  return /^sha256:[0-9a-f]{64}$/.test(text);
}

/** Adds `sha256:` to a full image ID that lacks it. Unlike the bare digits, that parses as a reference. */
export function withAlgorithm(text: string): string {
  return /^[0-9a-f]{64}$/.test(text) ? `sha256:${text}` : text;
}

/**
 * Resolves a full ID, a reference or a unique ID prefix to an image ID.
 * @returns undefined if there is no such local image
 * @throws ParseFailure if the string is none of these
 */
export function findImage(images: LocalImages, text: string): string | undefined {
  const full = withAlgorithm(text);
  if (isImageId(full)) return images.has(full) ? full : undefined;
  const reference = storedAs(text);
  for (const [id, { references }] of images) if (references.includes(reference)) return id;
  const digits = text.replace(/^sha256:/, '');
  if (!/^[0-9a-f]+$/.test(digits)) return undefined;
  const [found, ...others] = [...images.keys()].filter((id) => id.startsWith(`sha256:${digits}`));
  return others.length === 0 ? found : undefined;
}

/** The form in which a reference is stored: by digest if it has one, otherwise by tag. */
export function storedReference(reference: ImageReference): string {
  const { domain, path, tag, digest } = withDefaultTag(reference);
  if (digest !== undefined) return familiarImage({ domain, path, digest });
  return familiarImage({ domain, path, ...(tag !== undefined && { tag }) });
}

/** The engine's error message for an image that it does not have. */
export function noSuchImageError(text: string): string {
  return `No such image: ${displayReference(text)}`;
}

function displayReference(text: string): string {
  if (isImageId(text)) return text;
  const reference = tryParseImage(text);
  // A bare hexadecimal ID does not parse as a reference.
  return reference === undefined ? `sha256:${text}` : familiarImage(withDefaultTag(reference));
}

/**
 * Adds a pulled image. A tag that pointed to another image moves to this one.
 * @returns the IDs of the images that have changed
 */
export function addPulled(
  images: LocalImages,
  pulled: string,
  digest: string,
  origin: ImageOrigin = { name: imageName(pulled) },
): readonly string[] {
  const { domain, path } = parseImage(pulled);
  const id = imageIdOf(digest);
  if (!images.has(id)) images.set(id, { digest, ...origin, references: [] });
  const byDigest = addReference(images, id, familiarImage({ domain, path, digest }));
  return [...new Set([...byDigest, id, ...addReference(images, id, storedAs(pulled))])];
}

/**
 * Points a reference at an image.
 * @returns the IDs of the images that have changed
 */
export function addReference(images: LocalImages, id: string, reference: string): readonly string[] {
  const image = images.get(id);
  if (image === undefined || image.references.includes(reference)) return [];
  const changed = dropReference(images, reference);
  images.set(id, { ...image, references: [...image.references, reference].sort(compare) });
  return [...changed, id];
}

/**
 * Removes a reference. An image without references stays.
 * @returns the IDs of the images that have changed
 */
export function dropReference(images: LocalImages, reference: string): readonly string[] {
  for (const [id, image] of images) {
    if (!image.references.includes(reference)) continue;
    images.set(id, { ...image, references: image.references.filter((each) => each !== reference) });
    return [id];
  }
  return [];
}
