// `POST /images/{name}/push`: stores a local image in the simulated registry, which stands in for the
// registries of all domains.

import { imageIdOf, type LocalImage, storedReference } from '../../agent/local-images.ts';
import { hasCredentials, withPushed } from '../../agent/registry.ts';
import { machineNamed } from '../../cluster/machine-named.ts';
import type { RequestOutcome } from '../../cluster/traffic/requests.ts';
import { second } from '../../model/duration.ts';
import { canonicalImage, parseImage } from '../../model/images/image.ts';
import { behaviourOf, registryOf, repositoryOf } from '../../model/images/image-behaviour.ts';
import type { HttpRequest } from '../../model/networking/traffic.ts';
import { encodeJson } from '../encoding/json.ts';
import { invalid, RequestFailure } from '../failure.ts';
import type { Fiber } from '../fiber.ts';
import {
  configOf,
  type Engine,
  requestFromNode,
  requireWritable,
  sendCommand,
  volatileStateOf,
  waitFor,
} from '../node.ts';
import { checkPlatform } from '../platform.ts';
import type { Reply, RouteCall } from '../route.ts';
import { binaryBody } from '../route.ts';

const connectTimeout = 15 * second;
const timeoutText =
  'net/http: request canceled while waiting for connection (Client.Timeout exceeded while awaiting headers)';
/** The size in bytes of a manifest with one layer. */
const manifestSize = 528;

/** A stream with one JSON object per line. */
export function jsonLines(messages: readonly object[]): Reply {
  const lines = messages.map((message) => new TextEncoder().encode(`${encodeJson(message)}\r\n`));
  return { status: 200, type: 'application/json', body: binaryBody(lines) };
}

/** Without a tag, all tags of the repository are pushed. A failure ends the output. */
export function* push(engine: Engine, { request, query, params: [name = ''] }: RouteCall): Fiber<Reply> {
  requireWritable(engine);
  checkPlatform(engine, query.get('platform'));
  const given = query.get('tag') ?? '';
  const { domain, path, tag, digest } = parseImage(given === '' ? name : `${repositoryOf(name)}:${given}`);
  if (digest !== undefined) throw invalid('cannot push a digest reference');
  const repository = repositoryOf(name);
  const messages: object[] = [
    { status: `The push refers to repository [${canonicalImage({ domain, path })}]` },
  ];
  try {
    const tagged = taggedImages(engine, repository);
    if (tagged.length === 0)
      throw new RequestFailure(404, `An image does not exist locally with the tag: ${repository}`);
    const wanted = tagged.filter(([reference]) => tag === undefined || parseImage(reference).tag === tag);
    if (wanted.length === 0) {
      throw new RequestFailure(
        404,
        `tag does not exist: ${storedReference(parseImage(`${repository}:${tag}`))}`,
      );
    }
    for (const [reference, image] of wanted) {
      messages.push(
        ...(yield* pushImage(engine, reference, image, request.headers.get('x-registry-auth') ?? '')),
      );
    }
  } catch (error) {
    if (!(error instanceof RequestFailure)) throw error;
    messages.push({ errorDetail: { message: error.message }, error: error.message });
  }
  return jsonLines(messages);
}

/** The tags of a repository on this machine, sorted, with their images. */
function taggedImages(engine: Engine, repository: string): readonly (readonly [string, LocalImage])[] {
  return [...volatileStateOf(engine).images.values()]
    .flatMap((image) => image.references.map((reference) => [reference, image] as const))
    .filter(([reference]) => !reference.includes('@') && repositoryOf(reference) === repository)
    .sort(([a], [b]) => (a < b ? -1 : 1));
}

/**
 * @returns the progress messages
 * @throws RequestFailure
 */
function* pushImage(
  engine: Engine,
  reference: string,
  image: LocalImage,
  auth: string,
): Fiber<readonly object[]> {
  yield* reachLocalRegistry(engine, reference);
  const answer = yield* requestFromNode(engine, { kind: 'node.look-up', image: reference, auth });
  if ('error' in answer && answer.error.code === 'DeadlineExceeded') {
    throw new RequestFailure(500, `Get "https://${registryOf(reference)}/v2/": ${timeoutText}`);
  }
  if ('error' in answer && engine.swarm.isRegistryDown) throw new RequestFailure(500, answer.error.message);
  authorize(engine, reference, auth);
  const { digest, references, ...origin } = image;
  const id = imageIdOf(digest);
  const byDigest = `${repositoryOf(reference)}@${digest}`;
  const { domain, path, tag } = parseImage(reference);
  yield* requestRegistry(engine, domain, {
    method: 'PUT',
    path: `/v2/${path}/manifests/${tag}`,
    body: digest,
  });
  engine.swarm.changeRegistry((state) => withPushed(state, reference, { digest, origin }));
  sendCommand(engine, { kind: 'node.pushed-image', id, reference });
  yield* waitFor(
    engine,
    () => volatileStateOf(engine).images.get(id)?.references.includes(byDigest) !== false,
  );
  const layer = { progressDetail: {}, id: imageIdOf(id).slice(-12) };
  return [
    { status: 'Preparing', ...layer },
    { status: references.includes(byDigest) ? 'Layer already exists' : 'Pushed', ...layer },
    { status: `${tag}: digest: ${digest} size: ${manifestSize}` },
    { progressDetail: {}, aux: { Tag: tag, Digest: digest, Size: manifestSize } },
  ];
}

const loopback = /^(?:localhost|127(?:\.\d+){3})(?::|$)/;

/** Sends a request to a registry that the user runs on one of the machines. Undefined for any other registry. */
function* requestRegistry(
  engine: Engine,
  domain: string,
  request: Omit<HttpRequest, 'agent'>,
): Fiber<RequestOutcome | undefined> {
  const { swarm } = engine;
  const [name = '', port = '80'] = domain.split(':');
  const host = loopback.test(domain) ? engine.host : machineNamed(swarm.world, name);
  if (host === undefined) return undefined;
  const http = { ...request, agent: `docker/${configOf(engine).description.engineVersion}` };
  const target = { kind: 'port', host, port: Number(port), protocol: 'tcp', http } as const;
  const outcomes: RequestOutcome[] = [];
  swarm.startRequests(engine.host, { target, every: second, timeout: connectTimeout }, 1, (note) => {
    if (note.kind === 'request.ended') outcomes.push(note.ending);
  });
  yield* waitFor(engine, () => outcomes.length > 0);
  return outcomes[0];
}

/**
 * A registry on one of the machines is a container of the user's, so its port must answer.
 * @throws RequestFailure
 */
function* reachLocalRegistry(engine: Engine, reference: string): Fiber<void> {
  const { domain } = parseImage(reference);
  if (!loopback.test(domain) && !domain.includes(':')) return;
  const { kind } = (yield* requestRegistry(engine, domain, { method: 'GET', path: '/v2/' })) ?? {};
  if (kind === undefined || kind === 'response') return;
  const refused = `dial tcp ${domain.replace('localhost', '127.0.0.1')}: connect: connection refused`;
  throw new RequestFailure(500, `Get "http://${domain}/v2/": ${kind === 'silent' ? timeoutText : refused}`);
}

/**
 * Docker Hub takes pushes only after a login, and none to its official images. Other registries need a login
 * for private images.
 * @throws RequestFailure
 */
function authorize(engine: Engine, reference: string, auth: string): void {
  const { domain } = parseImage(reference);
  const access = behaviourOf(configOf(engine).images, engine.host, reference).pull?.kind;
  const isAnonymous = !hasCredentials(auth);
  const isOfficial = !repositoryOf(reference).includes('/');
  if (access === 'denied' || (domain === 'docker.io' && (isAnonymous || isOfficial))) {
    throw new RequestFailure(403, 'denied: requested access to the resource is denied');
  }
  if (access === 'private' && isAnonymous) throw new RequestFailure(401, 'no basic auth credentials');
}
