// Persists a machine's images in its engine's memory and on disk. A node that leaves its swarm keeps them.

import {
  addPulled,
  addReference,
  dropReference,
  imageIdOf,
  type LocalImage,
  type LocalImages,
} from '../../agent/local-images.ts';
import { familiarImage, parseImage, withDefaultTag } from '../../model/images/image.ts';
import { repositoryOf } from '../../model/images/image-behaviour.ts';
import type { ImageOrigin } from '../../model/images/image-config.ts';
import type { Context } from '../../sim/context.ts';
import type { NodeCommand, NodeMemory, SwarmTypes } from '../types.ts';
import { recordsUnder, syncSoon } from './volumes.ts';

/** The record of one image on the disk. */
export interface ImageRecord {
  readonly kind: 'image';
  readonly image: LocalImage;
}

/** An image event of an engine, for watchers. */
export interface ImageNote {
  readonly kind: 'image';
  readonly action: 'pull' | 'push' | 'tag' | 'untag' | 'delete';
  /** The ID of the image; the reference of a pull or push. */
  readonly id: string;
  readonly name: string;
}

/** A prune of one kind of object has finished. */
export interface PruneNote {
  readonly kind: 'pruned';
  readonly what: 'container' | 'image' | 'network' | 'volume';
}

type ImageCommand = Extract<
  NodeCommand,
  {
    readonly kind:
      | 'node.add-image'
      | 'node.pushed-image'
      | 'node.tag-image'
      | 'node.untag-image'
      | 'node.drop-image';
  }
>;

const prefix = 'image/';

/** The images that the disk holds. */
export function readImages(context: Context<SwarmTypes>): LocalImages {
  const images: LocalImages = new Map();
  for (const record of recordsUnder(context, prefix)) {
    if (record.kind === 'image') images.set(imageIdOf(record.image.digest), record.image);
  }
  return images;
}

/** Stores the image that was pulled for `reference`. */
export function storeImage(
  context: Context<SwarmTypes>,
  memory: NodeMemory,
  reference: string,
  digest: string,
  origin?: ImageOrigin,
): void {
  save(context, memory, addPulled(memory.images, reference, digest, origin));
  const id = familiarImage(withDefaultTag(parseImage(reference)));
  context.note({ kind: 'image', action: 'pull', id, name: repositoryOf(reference) });
}

/**
 * `docker build`, `docker push`, `docker tag`, and the steps of `docker rmi`. The caller has checked that the
 * image can be removed.
 */
export function changeImage(context: Context<SwarmTypes>, memory: NodeMemory, command: ImageCommand): void {
  const { images } = memory;
  switch (command.kind) {
    case 'node.add-image': {
      const { digest, name, config } = command;
      const id = imageIdOf(digest);
      if (images.has(id)) return;
      images.set(id, { digest, name, built: { config, createdAt: context.now() }, references: [] });
      save(context, memory, [id]);
      return;
    }
    case 'node.pushed-image': {
      const { id, reference } = command;
      const name = repositoryOf(reference);
      save(context, memory, addReference(images, id, `${name}@${images.get(id)?.digest}`));
      context.note({ kind: 'image', action: 'push', id: reference, name });
      return;
    }
    case 'node.tag-image': {
      const { id, reference } = command;
      save(context, memory, addReference(images, id, reference));
      context.note({ kind: 'image', action: 'tag', id, name: reference });
      return;
    }
    case 'node.untag-image': {
      const [id] = command.references.flatMap((reference) => dropReference(images, reference));
      if (id === undefined) return;
      save(context, memory, [id]);
      context.note({ kind: 'image', action: 'untag', id, name: id });
      return;
    }
    case 'node.drop-image': {
      const { id } = command;
      const digest = images.get(id)?.digest;
      images.delete(id);
      if (digest !== undefined) context.replace(prefix + digest, []);
      syncSoon(context, memory);
      context.note({ kind: 'image', action: 'delete', id, name: id });
      return;
    }
  }
}

function save(context: Context<SwarmTypes>, memory: NodeMemory, changed: readonly string[]): void {
  for (const id of changed) {
    const image = memory.images.get(id);
    if (image !== undefined) context.replace(prefix + image.digest, [{ kind: 'image', image }]);
  }
  syncSoon(context, memory);
}
