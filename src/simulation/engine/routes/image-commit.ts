// `POST /commit`: creates an image from a container's configuration and the files that the container has written
// outside its mounts (moby: daemon/commit.go).

import type { Container } from '../../agent/container.ts';
import { imageIdOf, storedReference } from '../../agent/local-images.ts';
import { sha256 } from '../../model/encoding/sha256.ts';
import { parseImage } from '../../model/images/image.ts';
import type { ImageConfig } from '../../model/images/image-config.ts';
import { containerConfig } from '../api/container.ts';
import { findContainer, labelsOf } from '../containers/local-containers.ts';
import { readBody } from '../encoding/body.ts';
import { encodeAs } from '../encoding/json.ts';
import { invalid, NotSimulatedRequest } from '../failure.ts';
import type { Fiber } from '../fiber.ts';
import { tagImage } from '../images.ts';
import { type Engine, sendCommand, volatileStateOf, waitFor } from '../node.ts';
import { json, type Reply, type RouteCall } from '../route.ts';
import { fromMap } from '../wire/common.ts';

export function* commit(engine: Engine, { request, query }: RouteCall): Fiber<Reply> {
  const reference = referenceOf(query.get('repo') ?? '', query.get('tag') ?? '');
  const local = findContainer(engine, query.get('container') ?? '');
  const hasConfig =
    encodeAs(containerConfig, readBody(request, containerConfig)) !==
    encodeAs(containerConfig, containerConfig.zero());
  if (query.get('changes') || hasConfig) {
    throw new NotSimulatedRequest(
      'changes in a commit are not simulated',
      'build an image FROM the committed one',
    );
  }
  const { container } = local;
  const { images } = volatileStateOf(engine);
  const config = {
    ...committedConfig(container),
    labels: fromMap(labelsOf(local)),
    author: query.get('author') ?? '',
    comment: query.get('comment') ?? '',
  };
  const digest = `sha256:${sha256(JSON.stringify([container.id, engine.swarm.world.now, config]))}`;
  const id = imageIdOf(digest);
  // The new image keeps the old image's internal name, which selects the simulated program that it runs.
  const name = images.get(container.imageId)?.name ?? id;
  sendCommand(engine, { kind: 'node.add-image', digest, name, config });
  yield* waitFor(engine, () => volatileStateOf(engine).images.has(id));
  if (reference !== undefined) yield* tagImage(engine, id, reference);
  return json({ Id: id }, 201);
}

function referenceOf(repository: string, tag: string): string | undefined {
  if (repository === '') return undefined;
  const reference = parseImage(tag === '' ? repository : `${repository}:${tag}`);
  if (reference.digest !== undefined) throw invalid('cannot import digest reference');
  return storedReference(reference);
}

function committedConfig({ config, image, env, layer, ...container }: Container): ImageConfig {
  // A health check that is disabled in the container stays disabled in the image.
  const healthCheck = config.healthCheck?.test[0] === 'NONE' ? config.healthCheck : container.healthCheck;
  const hasEntrypoint = config.entrypoint.length > 0;
  const ports = config.ports.map(({ targetPort, protocol }) => `${targetPort}/${protocol}`);
  return {
    ...image,
    entrypoint: hasEntrypoint ? config.entrypoint.filter((word) => word !== '') : image.entrypoint,
    cmd: hasEntrypoint || config.cmd.length > 0 ? config.cmd : image.cmd,
    env,
    workingDir: config.workingDir || image.workingDir,
    user: config.user || image.user,
    ...(healthCheck !== undefined && { healthCheck }),
    exposedPorts: [...new Set([...image.exposedPorts, ...ports])].sort((a, b) => (a < b ? -1 : 1)),
    stopSignal: config.stopSignal || image.stopSignal,
    ...(layer && { files: ['/', 'attributes'].map((store) => [store, [...(layer.get(store) ?? [])]]) }),
  };
}
