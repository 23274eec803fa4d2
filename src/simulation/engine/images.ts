// The local images of a machine as the API reports them. Image sizes are not simulated.

import { findImage, imageIdOf, type LocalImage, noSuchImageError } from '../agent/local-images.ts';
import { withMissing } from '../agent/registry.ts';
import { canonicalImage, parseImage } from '../model/images/image.ts';
import { type ImageConfig, imageConfig, withServerCommand } from '../model/images/image-config.ts';
import type * as api from './api.ts';
import { RequestFailure } from './failure.ts';
import type { Fiber } from './fiber.ts';
import { type Engine, instantOf, sendCommand, volatileStateOf, waitFor } from './node.ts';
import { toMapOrNull } from './wire/common.ts';

/**
 * The local images, newest first, then by first reference. Docker leaves the order of equally old images
 * unspecified.
 */
export function listLocalImages(engine: Engine): readonly LocalImage[] {
  const first = ({ references, digest }: LocalImage): string => references[0] ?? digest;
  return [...volatileStateOf(engine).images.values()].sort(
    (a, b) => builtAt(engine, b) - builtAt(engine, a) || (first(a) < first(b) ? -1 : 1),
  );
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

/**
 * Points a tag at a local image. The registry has an image for any name, except for the names of built images:
 * those are missing from it until they are pushed.
 */
export function* tagImage(engine: Engine, id: string, reference: string): Fiber<void> {
  const { images } = volatileStateOf(engine);
  const previous = images.get(findImage(images, reference) ?? '');
  const wasPulled = previous !== undefined && previous.built === undefined;
  sendCommand(engine, { kind: 'node.tag-image', id, reference });
  if (images.get(id)?.built !== undefined && !wasPulled) {
    engine.swarm.changeRegistry((state) => withMissing(state, reference));
  }
  yield* waitFor(engine, () => images.get(id)?.references.includes(reference) !== false);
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

/** The build time in microseconds since 1970. Images that were not built here date from virtual time 0. */
export function builtAt(engine: Engine, { built }: LocalImage): number {
  return instantOf(engine, built?.createdAt ?? 0);
}

/** The `Config` of `docker image inspect`, without the values that are unset or unknown. */
export function toImageConfig(config: ImageConfig): object {
  const { healthCheck: check, entrypoint, cmd } = withServerCommand(config);
  const listed = (list: readonly string[]) => (list.length === 0 ? undefined : list);
  const keyed = (keys: readonly string[]) => listed(keys) && Object.fromEntries(keys.map((key) => [key, {}]));
  const nanoseconds = (microseconds: number) => microseconds * 1000 || undefined;
  return {
    User: config.user || undefined,
    ExposedPorts: keyed(config.exposedPorts),
    Env: listed(config.env),
    Entrypoint: listed(entrypoint),
    Cmd: listed(cmd),
    Volumes: keyed(config.volumes),
    WorkingDir: config.workingDir || undefined,
    Labels: toMapOrNull(config.labels) ?? undefined,
    StopSignal: config.stopSignal || undefined,
    Healthcheck: check && {
      Test: check.test,
      Interval: nanoseconds(check.interval),
      Timeout: nanoseconds(check.timeout),
      StartPeriod: nanoseconds(check.startPeriod),
      StartInterval: nanoseconds(check.startInterval),
      Retries: check.retries || undefined,
    },
    Shell: config.shell,
  };
}

export function toImageSummary(engine: Engine, image: LocalImage): api.ImageSummary {
  const { tags, digests } = referencesOf(image);
  return {
    Containers: -1,
    Created: Math.floor(builtAt(engine, image) / 1_000_000),
    Id: imageIdOf(image.digest),
    Labels: toMapOrNull(imageConfig(image).labels),
    ParentId: '',
    RepoDigests: digests,
    RepoTags: tags,
    SharedSize: -1,
    Size: 0,
  };
}

/** How many containers were created from an image. */
export function countContainers(engine: Engine, { Id }: api.ImageSummary): number {
  return [...volatileStateOf(engine).daemon.containers.values()].filter(({ imageId }) => imageId === Id)
    .length;
}
