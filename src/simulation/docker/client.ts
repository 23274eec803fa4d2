// Engine API client: negotiates the API version, sends requests and turns error responses into DaemonErrors.

import { encodeJson, readJson } from '../engine/encoding/json.ts';
import type { Fiber } from '../engine/fiber.ts';
import { ConnectionLost, type Endpoint, type Request, type Response, type Stream } from '../engine/http.ts';
import { concat, textOfBytes } from '../model/encoding/bytes.ts';
import { escapeQuery } from '../model/encoding/quote.ts';
import { defaultRelease, isOlder, type Release } from '../model/engine-versions.ts';
import type { Address } from './address.ts';
import type { DaemonFeatures } from './daemon-features.ts';
import { CommandFailure, DaemonError, NotFoundError } from './failure.ts';

/** The API version assumed for an engine that reports none. */
const fallbackVersion = '1.24';

export interface ApiClient {
  readonly release: Release;
  /** As in `tcp://127.0.0.1:2375`. */
  readonly address: string;
  readonly endpoint: Endpoint | undefined;
  /** Why the engine's address could not be resolved; every request fails with it. */
  readonly failure: string | undefined;
  /** An API version that overrides negotiation. */
  readonly pinnedVersion: string | undefined;
  /** The cached result of the first ping. */
  features: DaemonFeatures | undefined;
}

export interface Query {
  readonly [name: string]: string | readonly string[] | undefined;
}

/** A request body that is sent as it is. */
export class RawBody {
  readonly text: string;

  constructor(text: string) {
    this.text = text;
  }
}

export interface ApiRequest {
  readonly method: 'GET' | 'HEAD' | 'POST' | 'PUT' | 'DELETE';
  /** Without version and query, not encoded: `/nodes/node1`. */
  readonly path: string;
  readonly query?: Query | undefined;
  /** Sent as JSON, unless it is a `RawBody`. */
  readonly body?: unknown;
  readonly headers?: ReadonlyMap<string, string>;
}

/** @param pinnedVersion the value of `DOCKER_API_VERSION` */
export function createClient(
  { address, endpoint, failure }: Address,
  pinnedVersion: string | undefined,
  release = defaultRelease,
): ApiClient {
  return { release, address, endpoint, failure, pinnedVersion, features: undefined };
}

/** Pings the engine once and caches the result. An unreachable engine is assumed to have the newest API. */
export function* fetchDaemonFeatures(client: ApiClient): Fiber<DaemonFeatures> {
  client.features ??= yield* ping(client);
  return client.features;
}

function* ping(client: ApiClient): Fiber<DaemonFeatures> {
  const newest = client.pinnedVersion ?? client.release.api.newest;
  // An unreachable engine counts as experimental, unless its address could not even be resolved.
  const experimental = client.failure === undefined;
  const unknown: DaemonFeatures = { version: newest, experimental, swarm: undefined, osType: undefined };
  try {
    let response = yield* transmit(client, 'HEAD', '/_ping');
    if (response.status !== 200 && response.status !== 500)
      response = yield* transmit(client, 'GET', '/_ping');
    const { headers, status } = response;
    const offered = headers.get('api-version');
    const serverVersion = offered ?? (status === 200 ? fallbackVersion : newest);
    const version = client.pinnedVersion ?? (isOlder(serverVersion, newest) ? serverVersion : newest);
    if (status !== 200) return { ...unknown, version };
    return {
      version,
      experimental: headers.get('docker-experimental') === 'true',
      swarm: headers.get('swarm'),
      osType: headers.get('ostype'),
    };
  } catch (error) {
    if (error instanceof CommandFailure) return unknown;
    throw error;
  }
}

/**
 * Sends a request and returns the response.
 * @throws DaemonError for an error response, CommandFailure if there is no response
 */
export function* call(
  client: ApiClient,
  { method, path, query, body, headers }: ApiRequest,
): Fiber<Response> {
  const { version } = yield* fetchDaemonFeatures(client);
  const target = `/v${version}${encodePath(path)}${encodeQuery(query)}`;
  const response = yield* transmit(client, method, target, body, headers);
  if (response.status >= 200 && response.status < 400) return response;
  const text = errorMessage(client, target, response, yield* readBodyText(response));
  throw response.status === 404 ? new NotFoundError(text) : new DaemonError(text);
}

/**
 * POSTs a request that turns the connection into a two-way stream.
 * @throws CommandFailure if the engine does not upgrade the connection
 */
export function* hijack(client: ApiClient, path: string, query: Query, body?: unknown): Fiber<Stream> {
  const { version } = yield* fetchDaemonFeatures(client);
  const target = `/v${version}${encodePath(path)}${encodeQuery(query)}`;
  const headers = new Map([
    ['connection', 'Upgrade'],
    ['upgrade', 'tcp'],
  ]);
  const { status, body: stream } = yield* transmit(client, 'POST', target, body, headers);
  if (status === 101 && typeof stream !== 'string') return stream;
  throw new CommandFailure(`unable to upgrade to tcp, received ${status}`);
}

/** GETs a JSON response. Its shape is not validated; `src/simulation/engine/api.ts` declares the types. */
export function* fetchJson<T>(client: ApiClient, path: string, query?: Query): Fiber<T> {
  return parseResponse(yield* fetchText(client, path, query));
}

/** GETs a JSON list. Go encodes a nil slice as `null`, which becomes an empty list. */
export function* fetchList<T>(client: ApiClient, path: string, query?: Query): Fiber<T[]> {
  return (yield* fetchJson<T[] | null>(client, path, query)) ?? [];
}

/** Returns a function that GETs a JSON list. It parses only the items that the previous list did not have. */
export function listFetcher<T>(client: ApiClient, path: string): (query: Query) => Fiber<readonly T[]> {
  let parsed = new Map<string, T>();
  return function* (query) {
    const response = yield* call(client, { method: 'GET', path, query });
    if (response.items === undefined) return parseResponse<T[]>(yield* readBodyText(response));
    const known = parsed;
    parsed = new Map();
    for (const json of response.items) parsed.set(json, known.get(json) ?? parseResponse<T>(json));
    return [...parsed.values()];
  };
}

/** GETs a response body as unparsed text. */
export function* fetchText(client: ApiClient, path: string, query?: Query): Fiber<string> {
  return yield* readBodyText(yield* call(client, { method: 'GET', path, query }));
}

export function* postJson<T>(client: ApiClient, path: string, body: unknown, query: Query = {}): Fiber<T> {
  return yield* callJson<T>(client, { method: 'POST', path, query, body });
}

/** Sends a request and parses the JSON response. */
export function* callJson<T>(client: ApiClient, request: ApiRequest): Fiber<T> {
  return parseResponse(yield* readBodyText(yield* call(client, request)));
}

/** Sends a request and ignores the response body. */
export function* send(client: ApiClient, request: ApiRequest): Fiber<void> {
  yield* call(client, request);
}

/** @throws CommandFailure for invalid JSON */
export function parseResponse<T>(text: string): T {
  try {
    // The engine is trusted to send the declared shape.
    return readJson(text) as T;
  } catch {
    throw new CommandFailure(jsonFailure(text));
  }
}

/** Go's error message for invalid JSON, for the cases that occur in practice. */
function jsonFailure(text: string): string {
  const trimmed = text.trim();
  if (trimmed === '') return 'EOF';
  const literal = ['null', 'true', 'false'].find((word) => word[0] === trimmed[0]);
  if (literal !== undefined) {
    const at = [...literal].findIndex((letter, index) => letter !== trimmed[index]);
    if (at >= trimmed.length) return 'unexpected EOF';
    return `invalid character '${trimmed[at]}' in literal ${literal} (expecting '${literal[at]}')`;
  }
  if (!/^[[{"0-9-]/.test(trimmed)) return `invalid character '${trimmed[0]}' looking for beginning of value`;
  return 'unexpected EOF';
}

/** Reads a whole response body, including a streamed one. */
export function* readBodyText({ body }: Response): Fiber<string> {
  if (typeof body === 'string') return body;
  const chunks: Uint8Array[] = [];
  for (;;) {
    const chunk = yield* readChunk(body);
    if (chunk === undefined) return textOfBytes(concat(chunks));
    chunks.push(chunk);
  }
}

/** @throws CommandFailure if the connection is lost */
export function* readChunk(stream: Stream): Fiber<Uint8Array | undefined> {
  try {
    return yield* stream.next();
  } catch (error) {
    if (error instanceof ConnectionLost) throw new CommandFailure('unexpected EOF');
    throw error;
  }
}

function* transmit(
  { address, endpoint, failure, release }: ApiClient,
  method: string,
  target: string,
  body?: unknown,
  extraHeaders: ReadonlyMap<string, string> = new Map(),
): Fiber<Response> {
  if (failure !== undefined) throw new CommandFailure(failure);
  const headers = new Map([['user-agent', `Docker-Client/${release.version} (linux)`], ...extraHeaders]);
  if (body !== undefined)
    headers.set('content-type', body instanceof RawBody ? 'text/plain' : 'application/json');
  const text = body instanceof RawBody ? body.text : body === undefined ? '' : encodeJson(body);
  const request: Request = { method, target, headers, body: text };
  try {
    if (endpoint !== undefined) return yield* endpoint.request(request);
  } catch (error) {
    if (!(error instanceof ConnectionLost)) throw error;
  }
  throw new CommandFailure(
    `Cannot connect to the Docker daemon at ${address}. Is the docker daemon running?`,
  );
}

/** The message for an error response. */
function errorMessage(
  client: ApiClient,
  target: string,
  { status, headers }: Response,
  body: string,
): string {
  const statusText = statusTexts.get(status) ?? '';
  if (body === '') {
    const url = `${urlOf(client.address)}${target}`;
    return `request returned ${status} ${statusText} for API route and version ${url}, check if the server supports the requested API version`;
  }
  const prefix = 'Error response from daemon: ';
  // Docker does not recognize a content type with parameters as JSON (D-E1).
  if (headers.get('content-type') !== 'application/json') return prefix + body.trim();
  const { message } = parseErrorBody(body);
  if (typeof message === 'string' && message !== '') return prefix + message.trim();
  return `${prefix}API returned a ${status} (${statusText}) but provided no error-message`;
}

function parseErrorBody(body: string): { readonly message?: unknown } {
  try {
    return JSON.parse(body);
  } catch {
    throw new CommandFailure(`Error reading JSON: ${jsonFailure(body)}`);
  }
}

const statusTexts: ReadonlyMap<number, string> = new Map([
  [400, 'Bad Request'],
  [401, 'Unauthorized'],
  [403, 'Forbidden'],
  [404, 'Not Found'],
  [405, 'Method Not Allowed'],
  [406, 'Not Acceptable'],
  [409, 'Conflict'],
  [500, 'Internal Server Error'],
  [501, 'Not Implemented'],
  [502, 'Bad Gateway'],
  [503, 'Service Unavailable'],
  [504, 'Gateway Timeout'],
]);

function urlOf(address: string): string {
  return address.startsWith('unix://')
    ? `http://${encodeURIComponent(address.slice('unix://'.length))}`
    : address.replace(/^tcp:/, 'http:');
}

function encodePath(path: string): string {
  return escapeQuery(path)
    .replaceAll('+', '%20')
    .replace(/%(?:2F|24|26|2B|2C|3A|3B|3D|40)/g, decodeURIComponent);
}

/** Sorts by key and omits undefined values. */
function encodeQuery(query: Query = {}): string {
  const pairs = Object.entries(query)
    .sort(([a], [b]) => (`${a}=` < `${b}=` ? -1 : 1))
    .flatMap(([name, value = []]) =>
      [value].flat().map((each) => `${escapeQuery(name)}=${escapeQuery(each)}`),
    );
  return pairs.length === 0 ? '' : `?${pairs.join('&')}`;
}
