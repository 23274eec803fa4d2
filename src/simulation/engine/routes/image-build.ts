// `POST /build`. The simulated client sends the Dockerfile and a hash of the context as JSON, in place of the
// tar archive that a real client sends.

import { findImage, imageIdOf, storedReference } from '../../agent/local-images.ts';
import { ParseFailure } from '../../model/failure.ts';
import { familiarImage, parseImage, withDefaultTag } from '../../model/images/image.ts';
import { imageConfig } from '../../model/images/image-config.ts';
import { goArchitecture, parsePlatform, platformFor } from '../../model/images/platforms.ts';
import type { Platform } from '../../model/spec.ts';
import { assert } from '../../sim/assert.ts';
import { type BuildMessage, buildRequest } from '../api/image.ts';
import { Build, type Image } from '../build/builder.ts';
import type { Instruction } from '../build/dockerfile.ts';
import { readBody } from '../encoding/body.ts';
import { invalid, NotSimulatedRequest, RequestFailure } from '../failure.ts';
import type { Fiber } from '../fiber.ts';
import { requireImage, tagImage } from '../images.ts';
import { configOf, type Engine, requestFromNode, sendCommand, volatileStateOf, waitFor } from '../node.ts';
import type { Reply, RouteCall } from '../route.ts';
import { fromMap } from '../wire/common.ts';
import { jsonLines } from './image-push.ts';

/** Builds an image. An invalid Dockerfile is an HTTP error, while a failed step ends the output with its error. */
export function* build(engine: Engine, { request }: RouteCall): Fiber<Reply> {
  if (request.headers.get('content-type') !== 'application/json') {
    const remedy = 'run docker build in a swarmlab script or shell, or describe the image with lab image';
    throw new NotSimulatedRequest('building from a real Docker client is not simulated', remedy);
  }
  const body = readBody(request, buildRequest);
  const tags = (body.Tags ?? []).map(readTag);
  const machine = configOf(engine).description.platform;
  const platforms = targetPlatforms(body.Platforms ?? [], machine);
  const planned = new Build(body.Dockerfile ?? '', {
    buildArgs: new Map(fromMap(body.BuildArgs)),
    labels: fromMap(body.Labels),
    target: body.Target ?? '',
    contextHash: body.ContextHash ?? '',
    machine,
    platforms,
  });
  const messages: BuildMessage[] = [];
  const print = (line: string): void => void messages.push({ stream: `${line}\n` });
  const auths = new Map(fromMap(body.RegistryAuth));
  try {
    const { digest, config } = yield* planned.run({
      baseImage: (reference) =>
        baseImage(engine, reference, body.Pull === true, auths, platformFor(platforms, machine)),
      print,
    });
    const id = imageIdOf(digest);
    sendCommand(engine, { kind: 'node.add-image', digest, name: tags[0] ?? id, config });
    yield* waitFor(engine, () => volatileStateOf(engine).images.has(id));
    if (planned.skipped.length > 0) messages.push({ warning: skippedWarning(planned.skipped) });
    messages.push({ aux: { ID: id } });
    print(`Successfully built ${id.slice('sha256:'.length).slice(0, 12)}`);
    for (const tag of tags) {
      yield* tagImage(engine, id, tag);
      print(`Successfully tagged ${tag}`);
    }
  } catch (error) {
    if (!(error instanceof ParseFailure || error instanceof RequestFailure)) throw error;
    messages.push({ error: error.message });
  }
  const { skipped } = planned;
  return {
    ...jsonLines(messages),
    ...(skipped.length > 0 && { omission: skippedSteps }),
  };
}

/** Without `--platform`, an image is built for the machine. */
function targetPlatforms(given: readonly string[], machine: Platform): readonly Platform[] {
  if (given.length > 0) return given.map((text) => parsePlatform(text, machine));
  return [{ os: machine.os, architecture: goArchitecture(machine.architecture) }];
}

function readTag(text: string): string {
  const reference = parseImage(text);
  if (reference.digest !== undefined) throw invalid('build tag cannot contain a digest');
  return storedReference(reference);
}

/**
 * @param auths the values of `X-Registry-Auth` by registry domain
 * @throws RequestFailure if the image cannot be pulled
 */
function* baseImage(
  engine: Engine,
  reference: string,
  alwaysPull: boolean,
  auths: ReadonlyMap<string, string>,
  platform: Platform,
): Fiber<Image> {
  if (alwaysPull || findImage(volatileStateOf(engine).images, reference) === undefined) {
    const parsed = withDefaultTag(parseImage(reference));
    const auth = auths.get(parsed.domain) ?? '';
    const answer = yield* requestFromNode(engine, {
      kind: 'node.pull',
      image: familiarImage(parsed),
      auth,
      platform,
    });
    if ('error' in answer) throw new RequestFailure(500, answer.error.message);
    assert('image' in answer, 'a pull is answered with an image');
  }
  const image = requireImage(engine, reference);
  return { digest: image.digest, config: imageConfig(image) };
}

/** The notice for the run's report, which is the same for all builds. `skippedWarning` lists the lines of one build. */
const skippedSteps = {
  what: 'swarmlab builds only the metadata of an image: RUN, COPY and ADD were not run',
};

function skippedWarning(skipped: readonly Instruction[]): string {
  const list = [...new Set(skipped.map(({ keyword }) => keyword))].map((keyword) => {
    const lines = skipped.filter((each) => each.keyword === keyword).map(({ line }) => line);
    return `${keyword} (line${lines.length === 1 ? '' : 's'} ${lines.join(', ')})`;
  });
  return `swarmlab builds only the metadata of an image. These instructions were not run: ${list.join(', ')}`;
}
