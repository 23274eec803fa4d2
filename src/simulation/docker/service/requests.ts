// The service create and update requests. Before sending, the image gets a default tag, and its digest and
// platforms are resolved from the registry.

import type {
  Distribution,
  Platform,
  Service,
  ServiceCreateResponse,
  ServiceSpec,
  ServiceUpdateResponse,
} from '../../engine/api.ts';
import { attemptFiber, type Fiber } from '../../engine/fiber.ts';
import { isOlder } from '../../model/engine-versions.ts';
import { familiarImage, tryParseImage, withDefaultTag } from '../../model/images/image.ts';
import { type ApiClient, callJson, fetchDaemonFeatures, type Query } from '../client.ts';
import { CommandFailure } from '../failure.ts';
import { normalizeSpec } from './normalize-spec.ts';

/** The first API version that can resolve image digests. */
const firstWithDigests = '1.30';

export interface SendOptions {
  /** The `X-Registry-Auth` header from `--with-registry-auth`; omitted if undefined. */
  readonly auth: string | undefined;
  /** Ask a registry for the image's digest. */
  readonly queryRegistry: boolean;
}

export interface CreateServiceResult {
  readonly id: string;
  readonly warnings: readonly string[];
}

export function* createService(
  client: ApiClient,
  spec: ServiceSpec,
  options: SendOptions,
): Fiber<CreateServiceResult> {
  const { sent, warning } = yield* resolveImage(client, spec, options);
  const { ID, Warnings } = yield* post<ServiceCreateResponse>(client, '/services/create', {}, sent, options);
  return { id: ID, warnings: [...(Warnings ?? []), ...warning] };
}

/**
 * Updates a service at the version that was read.
 * @returns the warnings
 */
export function* updateService(
  client: ApiClient,
  { ID, Version }: Service,
  spec: ServiceSpec,
  options: SendOptions & { readonly authFrom?: string; readonly rollback?: string },
): Fiber<readonly string[]> {
  const { sent, warning } = yield* resolveImage(client, spec, options);
  const query = {
    registryAuthFrom: options.authFrom,
    rollback: options.rollback,
    version: String(Version.Index ?? 0),
  };
  const path = `/services/${ID}/update`;
  const { Warnings } = yield* post<ServiceUpdateResponse>(client, path, query, sent, options);
  return [...(Warnings ?? []), ...warning];
}

function post<T>(
  client: ApiClient,
  path: string,
  query: Query,
  spec: ServiceSpec,
  { auth }: SendOptions,
): Fiber<T> {
  return callJson(client, { method: 'POST', path, query, body: spec, headers: authHeaders(auth) });
}

function* resolveImage(
  client: ApiClient,
  spec: ServiceSpec,
  { queryRegistry, auth }: SendOptions,
): Fiber<{ readonly sent: ServiceSpec; readonly warning: readonly string[] }> {
  const given = spec.TaskTemplate.ContainerSpec?.Image ?? '';
  const named = tryParseImage(given);
  const image = named === undefined ? given : familiarImage(withDefaultTag(named));
  const tagged = withImage(spec, image, undefined);
  if (!queryRegistry || isOlder((yield* fetchDaemonFeatures(client)).version, firstWithDigests)) {
    return { sent: tagged, warning: [] };
  }
  const found = yield* inspectDistribution(client, image, auth);
  if (found === undefined) return { sent: tagged, warning: [digestWarning(image)] };
  const pinned = withDigest(image, found.Descriptor.digest);
  return { sent: withImage(spec, pinned, platformsOf(found)), warning: [] };
}

/** Undefined if the lookup fails for any reason. The service is then sent without a digest (D-E31). */
function* inspectDistribution(
  client: ApiClient,
  image: string,
  auth: string | undefined,
): Fiber<Distribution | undefined> {
  if (image === '') return undefined;
  const request = { method: 'GET', path: `/distribution/${image}/json`, headers: authHeaders(auth) } as const;
  return yield* attemptFiber(CommandFailure, callJson<Distribution>(client, request));
}

function withImage(
  spec: ServiceSpec,
  image: string,
  platforms: readonly Platform[] | undefined,
): ServiceSpec {
  const { ContainerSpec: container, Placement: placement } = spec.TaskTemplate;
  return normalizeSpec({
    ...spec,
    TaskTemplate: {
      ...spec.TaskTemplate,
      ContainerSpec: { ...container, Image: image },
      Placement: platforms === undefined ? placement : { ...placement, Platforms: platforms },
    },
  });
}

/** An image that already has a digest keeps it, since a second digest would make the reference invalid. */
function withDigest(image: string, digest: string): string {
  const pinned = tryParseImage(`${image}@${digest}`);
  return pinned === undefined ? image : familiarImage(pinned);
}

/**
 * Undefined if the registry lists no platforms. Omits the `arm` architecture, whose variants nodes do not
 * distinguish.
 */
function platformsOf({ Platforms }: Distribution): readonly Platform[] | undefined {
  const platforms = (Platforms ?? []).map(({ architecture, os }) => ({
    Architecture: architecture.toLowerCase() === 'arm' ? undefined : architecture,
    OS: os,
  }));
  return platforms.length === 0 ? undefined : platforms;
}

function authHeaders(auth: string | undefined): ReadonlyMap<string, string> {
  return new Map(auth === undefined ? [] : [['x-registry-auth', auth]]);
}

function digestWarning(image: string): string {
  return `image ${image} could not be accessed on a registry to record
its digest. Each node will access ${image} independently,
possibly leading to different nodes running different
versions of the image.
`;
}
