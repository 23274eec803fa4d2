// `POST /images/create`: pulls an image and streams its progress.

import { storedReference } from '../../agent/local-images.ts';
import { canonicalImage, familiarImage, parseImage, withDefaultTag } from '../../model/images/image.ts';
import { assert } from '../../sim/assert.ts';
import type * as api from '../api.ts';
import { encodeJson } from '../encoding/json.ts';
import { NotSimulatedRequest, RequestFailure } from '../failure.ts';
import type { Fiber } from '../fiber.ts';
import type { Stream } from '../http.ts';
import { type Engine, requireWritable, volatileStateOf, waitFor } from '../node.ts';
import { checkPlatform } from '../platform.ts';
import type { Reply, RouteCall } from '../route.ts';

/** A failure before the registry returns a manifest is an HTTP error; a later failure ends the stream. */
export function* pull(engine: Engine, { request, query }: RouteCall): Fiber<Reply> {
  const image = (query.get('fromImage') ?? '').replace(/:$/, '');
  if (image === '')
    throw new NotSimulatedRequest('importing images is not simulated', 'pull the image from the registry');
  checkPlatform(engine, query.get('platform'));
  const tag = query.get('tag') ?? '';
  const reference = tag === '' ? image : `${image}${tag.includes(':') ? '@' : ':'}${tag}`;
  const name = familiarImage(withDefaultTag(parseImage(reference)));
  const auth = request.headers.get('x-registry-auth') ?? '';
  requireWritable(engine);
  const previousDigest = digestOf(engine, name);
  const { swarm, host } = engine;
  const commandId = swarm.sendCommand(host, { kind: 'node.pull', image: name, auth });
  const hasStarted = (): boolean =>
    [...volatileStateOf(engine).pulls.values()].some(
      ({ command, started }) => command === commandId && started,
    );
  let failed = true;
  try {
    yield* waitFor(engine, () => swarm.isAnswered(commandId) || hasStarted());
    const failure = swarm.failureOf(commandId);
    if (failure !== undefined && !failure.startsWith('no matching manifest')) {
      throw new RequestFailure(/^(pull access denied|manifest for) /.test(failure) ? 404 : 500, failure);
    }
    failed = false;
  } finally {
    if (failed) swarm.discardAnswer(commandId);
  }
  return { status: 200, type: 'application/json', body: progressOf(engine, name, commandId, previousDigest) };
}

/**
 * Streams the start and the result of a pull, one JSON object per line.
 * @param previousDigest the local digest of `name` before the pull
 */
function progressOf(
  engine: Engine,
  name: string,
  commandId: number,
  previousDigest: string | undefined,
): Stream {
  const { swarm } = engine;
  const linesOf = (...progress: readonly api.PullProgress[]): Uint8Array =>
    new TextEncoder().encode(progress.map((each) => `${encodeJson(each)}\r\n`).join(''));
  let stage: 'begun' | 'waiting' | 'ended' = 'begun';
  const close = (): void => {
    if (stage !== 'ended') swarm.discardAnswer(commandId);
    stage = 'ended';
  };
  return {
    *next(): Fiber<Uint8Array | undefined> {
      if (stage === 'ended') return undefined;
      if (stage === 'begun') {
        stage = 'waiting';
        const { domain, path, tag, digest } = parseImage(name);
        const from = canonicalImage({ domain, path });
        return linesOf({ status: `Pulling from ${from.slice(from.indexOf('/') + 1)}`, id: tag ?? digest });
      }
      yield* waitFor(engine, () => swarm.isAnswered(commandId));
      const answer = swarm.answerTo(commandId);
      stage = 'ended';
      if (answer === undefined) return undefined;
      if ('error' in answer) {
        const { message } = answer.error;
        return linesOf({ errorDetail: { message }, error: message });
      }
      assert('image' in answer, 'a pull is answered with an image');
      const { digest } = answer.image;
      const done = digest === previousDigest ? 'Image is up to date' : 'Downloaded newer image';
      return linesOf({ status: `Digest: ${digest}` }, { status: `Status: ${done} for ${name}` });
    },
    close,
  };
}

function digestOf(engine: Engine, name: string): string | undefined {
  const reference = storedReference(parseImage(name));
  const { images } = volatileStateOf(engine);
  return [...images.values()].find(({ references }) => references.includes(reference))?.digest;
}
