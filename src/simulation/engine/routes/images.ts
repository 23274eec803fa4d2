// The image routes: registry lookups, local images, and login, whose credentials are not verified.

import { imageIdOf, isImageId, type LocalImage, storedReference } from '../../agent/local-images.ts';
import { isOlder } from '../../model/engine-versions.ts';
import { parseImage } from '../../model/images/image.ts';
import { repositoryOf } from '../../model/images/image-behaviour.ts';
import { imageConfig } from '../../model/images/image-config.ts';
import { goArchitecture, platformFor } from '../../model/images/platforms.ts';
import { assert } from '../../sim/assert.ts';
import { authConfig } from '../api/image.ts';
import type * as api from '../api.ts';
import { readBody } from '../encoding/body.ts';
import {
  booleanFilter,
  checkFilterKeys,
  type Filters,
  hasLabels,
  matchesAny,
  parseFilters,
  parseFilterTime,
  valuesFor,
} from '../encoding/filters.ts';
import { matchesGlob } from '../encoding/pattern.ts';
import { boolParameter } from '../encoding/query.ts';
import { formatInstant } from '../encoding/time.ts';
import { invalid, RequestFailure } from '../failure.ts';
import type { Fiber } from '../fiber.ts';
import { ImageRemoval } from '../image-removal.ts';
import {
  builtAt,
  countContainers,
  listLocalImages,
  referencesOf,
  requireImage,
  tagImage,
  toImageConfig,
  toImageSummary,
} from '../images.ts';
import { configOf, type Engine, instantOf, requestFromNode } from '../node.ts';
import { imageAsOf, imageDetailsAsOf } from '../older-versions.ts';
import { checkPlatform } from '../platform.ts';
import { empty, json, type Reply, type Route, type RouteCall } from '../route.ts';
import { toMap } from '../wire/common.ts';
import { imageArchiveRoutes } from './image-archive.ts';
import { build } from './image-build.ts';
import { commit } from './image-commit.ts';
import { pull } from './image-pull.ts';
import { push } from './image-push.ts';

export const imageRoutes: readonly Route[] = [
  { method: 'GET', path: '/distribution/{*}/json', handle: distribution },
  { method: 'GET', path: '/images/json', handle: list },
  { method: 'POST', path: '/images/create', handle: pull },
  { method: 'GET', path: '/images/{*}/json', handle: inspect },
  { method: 'POST', path: '/images/{*}/tag', handle: tag },
  { method: 'DELETE', path: '/images/{*}', handle: remove },
  { method: 'POST', path: '/images/{*}/push', handle: push },
  ...imageArchiveRoutes,
  { method: 'POST', path: '/build', handle: build },
  { method: 'POST', path: '/commit', handle: commit },
  { method: 'POST', path: '/auth', handle: login },
];

function* distribution(engine: Engine, { request, params: [image = ''] }: RouteCall): Fiber<Reply> {
  if (isImageId(image) || isImageId(`sha256:${image}`)) {
    throw new RequestFailure(500, 'no manifest found for full image ID');
  }
  parseImage(image);
  const auth = request.headers.get('x-registry-auth') ?? '';
  const answer = yield* requestFromNode(engine, { kind: 'node.look-up', image, auth });
  if ('error' in answer) throw registryFailure(answer.error.message);
  assert('image' in answer, 'a look-up is answered with an image');
  const { digest, platforms } = answer.image;
  const found: api.Distribution = {
    Descriptor: { mediaType: 'application/vnd.oci.image.index.v1+json', digest, size: 1_609 },
    Platforms: platforms.map(({ architecture, os }) => ({ architecture: goArchitecture(architecture), os })),
  };
  return json(found);
}

/** Derives the status from the registry's message, which the client does not print. */
function registryFailure(message: string): RequestFailure {
  if (message.startsWith('pull access denied')) return new RequestFailure(403, message);
  return new RequestFailure(message.startsWith('manifest for') ? 404 : 500, message);
}

function list(engine: Engine, { query, version }: RouteCall): Reply {
  const given = parseFilters(query);
  // The legacy parameter for filtering by repository.
  const name = isOlder(version, '1.41') ? (query.get('filter') ?? '') : '';
  const filters =
    name === '' ? given : new Map([...given, ['reference', [...valuesFor(given, 'reference'), name]]]);
  checkFilterKeys(filters, ['before', 'dangling', 'label', 'reference', 'since', 'until']);
  const dangling = booleanFilter(filters, 'dangling', false);
  const matchesTime = timeFilter(engine, filters);
  const found = listLocalImages(engine).flatMap((image) => {
    const references = image.references.filter((reference) => matchesReference(filters, reference));
    const { tags } = referencesOf({ references });
    if (!matchesTime(image) || !hasLabels(filters, 'label', toMap(imageConfig(image).labels))) return [];
    if (references.length === 0 && (filters.has('reference') || (filters.has('dangling') && !dangling)))
      return [];
    return dangling && tags.length > 0 ? [] : [toImageSummary(engine, { ...image, references })];
  });
  const shared = boolParameter(query, 'shared-size') && !isOlder(version, '1.42') ? { SharedSize: 0 } : {};
  const counted = isOlder(version, '1.51')
    ? found
    : found.map((image) => ({ ...image, Containers: countContainers(engine, image) }));
  return json(counted.map((image) => imageAsOf({ ...image, ...shared }, version)));
}

/**
 * The `reference` filter: a glob matched against the whole reference or its repository.
 * @throws RequestFailure 500
 */
function matchesReference(filters: Filters, reference: string): boolean {
  return matchesAny(filters, 'reference', (pattern) => {
    const matches = [reference, repositoryOf(reference)].map((text) => matchesGlob(pattern, text));
    if (matches.includes(undefined)) throw new RequestFailure(500, 'syntax error in pattern');
    return matches.includes(true);
  });
}

/**
 * The `before`, `since` and `until` filters, which compare build times.
 * @throws RequestFailure if a filter names an image that is not on this machine
 */
function timeFilter(engine: Engine, filters: Filters): (image: LocalImage) => boolean {
  const buildTimesOf = (key: string): number[] =>
    valuesFor(filters, key).map((other) => builtAt(engine, requireImage(engine, other)));
  const now = instantOf(engine, engine.swarm.world.now);
  const until = valuesFor(filters, 'until').map((text) => parseFilterTime(text, now, 500));
  const before = [...buildTimesOf('before'), ...until];
  const since = buildTimesOf('since');
  return (image) =>
    before.every((instant) => builtAt(engine, image) < instant) &&
    since.every((instant) => builtAt(engine, image) > instant);
}

function inspect(engine: Engine, { query, version, params: [key = ''] }: RouteCall): Reply {
  const image = requireImage(engine, key);
  checkPlatform(engine, query.get('platform'));
  const config = imageConfig(image);
  const { tags, digests } = referencesOf(image);
  const platform = platformFor(config.platforms, configOf(engine).description.platform);
  const details = {
    Id: imageIdOf(image.digest),
    RepoTags: tags,
    RepoDigests: digests,
    Parent: '',
    Comment: config.comment ?? '',
    Created: formatInstant(builtAt(engine, image)),
    DockerVersion: '',
    Author: config.author ?? '',
    Config: toImageConfig(config),
    Architecture: goArchitecture(platform.architecture),
    Os: platform.os,
    Size: 0,
    GraphDriver: { Data: null, Name: 'overlay2' },
    RootFS: { Type: 'layers' },
    Metadata: { LastTagTime: '0001-01-01T00:00:00Z' },
  };
  return json(imageDetailsAsOf(details, version));
}

function* tag(engine: Engine, { query, params: [key = ''] }: RouteCall): Fiber<Reply> {
  const repository = query.get('repo') ?? '';
  if (repository === '') return empty();
  const { domain, path, tag: own, digest } = parseImage(repository);
  if (digest !== undefined) throw invalid('cannot import digest reference');
  const name = storedReference({ domain, path, tag: query.get('tag') || own || 'latest' });
  parseImage(name);
  if (repositoryOf(name) === 'sha256') {
    throw invalid('refusing to create an ambiguous tag using digest algorithm as name');
  }
  yield* tagImage(engine, imageIdOf(requireImage(engine, key).digest), name);
  return empty(201);
}

function* remove(engine: Engine, { query, params: [key = ''] }: RouteCall): Fiber<Reply> {
  requireImage(engine, key);
  checkPlatform(engine, query.get('platforms'));
  const removal = new ImageRemoval(engine);
  const records = removal.remove(key, boolParameter(query, 'force'));
  yield* removal.apply();
  return json(records);
}

/** Accepts any non-empty credentials: authentication is not simulated. */
function login(_engine: Engine, { request }: RouteCall): Reply {
  const { username = '', password = '', identitytoken = '' } = readBody(request, authConfig);
  if (identitytoken === '' && (username === '' || password === '')) {
    throw new RequestFailure(401, 'unauthorized: incorrect username or password');
  }
  const response: api.AuthResponse = { IdentityToken: '', Status: 'Login Succeeded' };
  return json(response);
}
