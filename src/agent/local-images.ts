// The images of a machine, and the references by which they are known. They belong to the engine: a machine outside a swarm has them too.

import { hexOf } from '../model/hex.ts';
import { familiarImage, type ImageReference, parseImage, readImage, withDefaultTag } from '../model/image.ts';
import { imageName } from '../model/image-behaviour.ts';
import { memoized } from '../model/memoized.ts';

export interface LocalImage {
  /** Of its manifest, which the registry names. It decides the ID. */
  readonly digest: string;
  /** The name that it was pulled by; its script is found by that. */
  readonly name: string;
  /** Its tags and digests in the form that users know: `app:1`, `app@sha256:...`. */
  readonly references: readonly string[];
}

/** By ID, which is that of the image's configuration: `sha256:...`. */
export type LocalImages = Map<string, LocalImage>;

export const imageIdOf = memoized((digest) => `sha256:${hexOf(digest, 64)}`);

const storedAs = memoized((text) => storedReference(parseImage(text)));

/** Whether a text can only be the full ID of an image. */
export function isImageId(text: string): boolean {
  return /^sha256:[0-9a-f]{64}$/.test(text);
}

/**
 * The ID of the image that is meant: by its full ID, by a reference, or by the beginning of its ID if no other begins so.
 * @returns undefined when it is not here
 * @throws ParseFailure if the text can be neither
 */
export function findImage(images: LocalImages, text: string): string | undefined {
  const full = /^[0-9a-f]{64}$/.test(text) ? `sha256:${text}` : text;
  if (isImageId(full)) return images.has(full) ? full : undefined;
  const reference = storedAs(text);
  for (const [id, { references }] of images) if (references.includes(reference)) return id;
  const digits = text.replace(/^sha256:/, '');
  if (!/^[0-9a-f]+$/.test(digits)) return undefined;
  const [found, ...others] = [...images.keys()].filter((id) => id.startsWith(`sha256:${digits}`));
  return others.length === 0 ? found : undefined;
}

/** A reference is kept under its digest if it has one, and otherwise under its tag. */
export function storedReference(reference: ImageReference): string {
  const { domain, path, tag, digest } = withDefaultTag(reference);
  if (digest !== undefined) return familiarImage({ domain, path, digest });
  return familiarImage({ domain, path, ...(tag !== undefined && { tag }) });
}

/** What the engine says of an image that it does not have. */
export function noImage(text: string): string {
  return `No such image: ${shownReference(text)}`;
}

function shownReference(text: string): string {
  if (isImageId(text)) return text;
  const reference = readImage(text);
  // The digits of an ID are no reference.
  return reference === undefined ? `sha256:${text}` : familiarImage(withDefaultTag(reference));
}

/**
 * Adds what a pull has brought. A tag that meant another image means this one from now on.
 * @returns the IDs of the images that have changed
 */
export function addPulled(images: LocalImages, pulled: string, digest: string): readonly string[] {
  const { domain, path } = parseImage(pulled);
  const id = imageIdOf(digest);
  if (!images.has(id)) images.set(id, { digest, name: imageName(pulled), references: [] });
  const byDigest = addReference(images, id, familiarImage({ domain, path, digest }));
  return [...new Set([...byDigest, id, ...addReference(images, id, storedAs(pulled))])];
}

/** Lets a reference mean an image. @returns the IDs of the images that have changed */
export function addReference(images: LocalImages, id: string, reference: string): readonly string[] {
  const image = images.get(id);
  if (image === undefined || image.references.includes(reference)) return [];
  const changed = dropReference(images, reference);
  images.set(id, { ...image, references: [...image.references, reference].sort(inOrder) });
  return [...changed, id];
}

/** @returns the IDs of the images that have changed; an image without references stays */
export function dropReference(images: LocalImages, reference: string): readonly string[] {
  for (const [id, image] of images) {
    if (!image.references.includes(reference)) continue;
    images.set(id, { ...image, references: image.references.filter((each) => each !== reference) });
    return [id];
  }
  return [];
}

function inOrder(a: string, b: string): number {
  return a < b ? -1 : 1;
}
