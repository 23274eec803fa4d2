// Image removal for `docker rmi` and prune. References are untagged, and an image is deleted with its last
// reference unless a container uses it. The steps are planned on a copy of the machine's images, then sent to
// the node.

import type { Container } from '../agent/container.ts';
import { dropReference, findImage, type LocalImages, storedReference } from '../agent/local-images.ts';
import type { NodeCommand } from '../cluster/types.ts';
import { familiarImage, parseImage, withDefaultTag } from '../model/images/image.ts';
import { repositoryOf } from '../model/images/image-behaviour.ts';
import type * as api from './api.ts';
import { RequestFailure } from './failure.ts';
import type { Fiber } from './fiber.ts';
import { referencesOf } from './images.ts';
import { type Engine, sendCommand, volatileStateOf, waitFor } from './node.ts';

type Step = Extract<NodeCommand, { readonly kind: 'node.untag-image' | 'node.drop-image' }>;

export class ImageRemoval {
  readonly #engine: Engine;
  readonly #images: LocalImages;
  readonly #containers: readonly Container[];
  readonly #steps: Step[] = [];

  constructor(engine: Engine) {
    const { images, daemon } = volatileStateOf(engine);
    this.#engine = engine;
    this.#images = new Map(images);
    this.#containers = [...daemon.containers.values()];
  }

  /**
   * Plans the removal of one reference or, if `key` is an ID, of all the image's references.
   * @param key a reference, an ID or an ID prefix
   * @throws RequestFailure 409 on a conflict
   */
  remove(key: string, force: boolean): readonly api.ImageDeleteResponse[] {
    const id = findImage(this.#images, key);
    if (id === undefined) return [];
    const records: api.ImageDeleteResponse[] = [];
    const isId = id.startsWith(key) || id.slice('sha256:'.length).startsWith(key);
    if (!isId) {
      records.push(...this.#removeReference(id, key, force));
      // Only the reference was requested. An image that is still referenced or in use stays.
      if (this.#references(id).length > 0 || this.#conflict(id, force) !== undefined) return records;
    } else if (isSingleReference(this.#references(id))) {
      this.#throwOnConflict(id, this.#containerConflict(id, force));
      for (const reference of this.#references(id)) records.push(...this.#untag([reference]));
    }
    this.#throwOnConflict(id, this.#conflict(id, force));
    for (const reference of this.#references(id)) records.push(...this.#untag([reference]));
    this.#images.delete(id);
    this.#steps.push({ kind: 'node.drop-image', id });
    return [...records, { Deleted: id }];
  }

  /** Sends the planned steps to the node and waits until they are applied. */
  *apply(): Fiber<void> {
    const engine = this.#engine;
    for (const step of this.#steps) sendCommand(engine, step);
    const isDone = (step: Step): boolean => {
      const { images } = volatileStateOf(engine);
      if (step.kind === 'node.drop-image') return !images.has(step.id);
      const remaining = [...images.values()].flatMap(({ references }) => references);
      return step.references.every((reference) => !remaining.includes(reference));
    };
    yield* waitFor(engine, () => this.#steps.every(isDone));
  }

  #references(id: string): readonly string[] {
    const image = this.#images.get(id);
    return image === undefined ? [] : referencesOf(image).all;
  }

  /** Removing the last tag of a repository also removes its digest references. */
  #removeReference(id: string, key: string, force: boolean): readonly api.ImageDeleteResponse[] {
    const user = this.#containers.find(({ imageId }) => imageId === id);
    if (!force && user !== undefined && isSingleReference(this.#references(id))) {
      const what = `unable to remove repository reference ${JSON.stringify(key)} (must force)`;
      const reason = `container ${shortId(user.id)} is using its referenced image ${shortId(id)}`;
      throw new RequestFailure(409, `conflict: ${what} - ${reason}`);
    }
    const reference = withDefaultTag(parseImage(key));
    const stored = storedReference(reference);
    const siblings = this.#references(id).filter(
      (each) => each !== stored && repositoryOf(each) === repositoryOf(key),
    );
    const last = reference.digest === undefined && siblings.every((each) => each.includes('@'));
    this.#untag([stored, ...(last ? siblings : [])]);
    return [familiarImage(reference), ...(last ? siblings : [])].map((Untagged) => ({ Untagged }));
  }

  #untag(references: readonly string[]): readonly api.ImageDeleteResponse[] {
    for (const reference of references) dropReference(this.#images, reference);
    this.#steps.push({ kind: 'node.untag-image', references });
    return references.map((Untagged) => ({ Untagged }));
  }

  /** The first conflict that prevents deleting an image, in the daemon's order of checks. */
  #conflict(id: string, force: boolean): Conflict | undefined {
    const running = this.#containerConflict(id, true);
    if (running !== undefined || force) return running;
    if (this.#references(id).length > 0) {
      return { remedy: 'must be forced', reason: 'image is referenced in multiple repositories' };
    }
    return this.#containerConflict(id, false);
  }

  /** The conflict with a container that uses the image: a running one or, without `force`, a stopped one. */
  #containerConflict(id: string, force: boolean): Conflict | undefined {
    const users = this.#containers.filter(({ imageId }) => imageId === id);
    const running = users.find(({ phase }) => phase === 'running');
    const reason = 'image is being used by';
    if (running !== undefined) {
      return { remedy: 'cannot be forced', reason: `${reason} running container ${shortId(running.id)}` };
    }
    const [stopped] = force ? [] : users;
    return (
      stopped && { remedy: 'must be forced', reason: `${reason} stopped container ${shortId(stopped.id)}` }
    );
  }

  #throwOnConflict(id: string, conflict: Conflict | undefined): void {
    if (conflict === undefined) return;
    const { remedy, reason } = conflict;
    throw new RequestFailure(409, `conflict: unable to delete ${shortId(id)} (${remedy}) - ${reason}`);
  }
}

interface Conflict {
  readonly remedy: 'cannot be forced' | 'must be forced';
  readonly reason: string;
}

function shortId(id: string): string {
  return id.replace(/^sha256:/, '').slice(0, 12);
}

/** Whether all references belong to one repository and at most one of them is a tag. */
function isSingleReference(references: readonly string[]): boolean {
  if (references.length <= 1) return references.length === 1;
  const tags = references.filter((reference) => !reference.includes('@'));
  return tags.length <= 1 && new Set(references.map(repositoryOf)).size === 1;
}
