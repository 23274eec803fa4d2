// Fake engine for tests of the docker client. It stores objects, responds to requests, runs nothing and
// records every request. Canned responses take precedence. The real client was recorded against the same
// responses.

import type { Fiber } from '../../../src/simulation/engine/fiber.ts';
import type { Endpoint, Request, Response, Stream } from '../../../src/simulation/engine/http.ts';
import { yieldOnce } from './run-process.ts';

export interface CannedResponse {
  readonly status?: number;
  readonly headers?: Readonly<Record<string, string>>;
  /** A string is sent unchanged, anything else as JSON. */
  readonly body?: unknown;
  /** A binary body, in base64. */
  readonly bytes?: string;
  /** Keep the stream open after the body. */
  readonly isOpen?: boolean;
}

/** Keyed by method and path, without API version or query: `GET /nodes`. */
export type CannedResponses = Readonly<Record<string, CannedResponse>>;

/** The stored objects, keyed by the first path segment. */
export interface Contents {
  readonly services?: readonly object[];
  readonly secrets?: readonly object[];
  readonly configs?: readonly object[];
  readonly networks?: readonly object[];
  readonly nodes?: readonly object[];
  /** Successive responses to `GET /tasks`. The last one repeats. */
  readonly tasks?: readonly (readonly object[])[];
}

export interface FakeEngineOptions {
  /** Headers of ping responses. Null omits a header. */
  readonly headers?: Readonly<Record<string, string | null>>;
  /** The status of `HEAD /_ping`, and of the `GET` that may follow it. */
  readonly head?: number;
  readonly get?: number;
  readonly answers?: CannedResponses | ((call: string, request: Request) => CannedResponse | undefined);
  /** An engine without contents knows only the paths in `answers`. */
  readonly contents?: Contents;
}

/** The headers that a current engine sends with every response. */
const defaultHeaders = {
  'api-version': '1.50',
  ostype: 'linux',
  server: 'Docker/28.2.2 (linux)',
  'docker-experimental': 'false',
  'content-type': 'application/json',
};

/** A request as text, with its body after it. */
export function formatRequest({ method, target, body }: Request): string {
  return `${method} ${decodeURIComponent(target)} ${body}`.trim();
}

export function errorResponse(status: number, message: string): CannedResponse {
  return { status, body: { message } };
}

export class FakeEngine implements Endpoint {
  readonly pings: string[] = [];
  /** All requests except pings. */
  readonly requests: Request[] = [];
  /** How many streams the client has closed. */
  closed = 0;
  readonly #setting: FakeEngineOptions;
  readonly #objects: Map<string, StoredObject[]> | undefined;
  #taskPolls = 0;

  constructor(setting: FakeEngineOptions = {}) {
    this.#setting = setting;
    const { tasks: _, ...objects } = setting.contents ?? {};
    this.#objects =
      setting.contents &&
      new Map(Object.entries(objects).map(([kind, all]) => [kind, all.map(withDefaults)]));
  }

  /** Requests as text, without the API version. */
  get calls(): readonly string[] {
    return this.requests.map((request) => formatRequest(request).replace(/ \/v[\d.]+/, ' '));
  }

  *request(request: Request): Fiber<Response> {
    yield* yieldOnce();
    const { status, headers, body, isOpen } = this.answer(request);
    const streams = /\/(?:events|images\/create|logs)(?:\?|$)/.test(request.target) && status === 200;
    return { status, headers, body: streams ? this.#stream(body, isOpen) : body.toString('utf8') };
  }

  /** The encoded response to a request. */
  answer(request: Request) {
    const { method, target } = request;
    if (target.endsWith('/_ping')) {
      this.pings.push(`${method} ${target}`);
      const { headers, head = 200, get = 200 } = this.#setting;
      return encodeResponse(method === 'HEAD' ? { status: head } : { status: get, body: 'OK' }, headers);
    }
    this.requests.push(request);
    const [encoded = '', query] = target.replace(/^\/v[\d.]+/, '').split('?');
    const path = decodeURIComponent(encoded);
    const filters: Filters = JSON.parse(new URLSearchParams(query).get('filters') || '{}');
    return encodeResponse(
      this.#cannedResponse(`${method} ${path}`, request) ??
        this.#storedResponse(method, path, request.body, filters) ??
        errorResponse(404, 'page not found'),
    );
  }

  #cannedResponse(call: string, request: Request): CannedResponse | undefined {
    const { answers = {} } = this.#setting;
    return typeof answers === 'function' ? answers(call, request) : answers[call];
  }

  /** Responds from the stored objects. */
  #storedResponse(method: string, path: string, body: string, filters: Filters): CannedResponse | undefined {
    if (this.#objects === undefined) return undefined;
    const [, kind = '', ref = '', action] = /^\/([^/]+)(?:\/([^/]+)(?:\/(.*))?)?$/.exec(path) ?? [];
    if (kind === 'info') return { body: { Swarm: { NodeID: 'n1', ControlAvailable: true } } };
    if (kind === 'distribution') return { body: distribution(path) };
    if (kind === 'tasks') return this.#tasks(ref);
    const objects = this.#objects.get(kind) ?? [];
    this.#objects.set(kind, objects);
    if (ref === '') return { body: objects.filter((object) => matchesFilters(object, filters)) };
    if (ref === 'create') {
      const stored = make(kind, JSON.parse(body));
      objects.push(stored);
      return { status: 201, body: { ID: stored.ID, Id: stored.Id, Warnings: null } };
    }
    const at = objects.findIndex((object) => identifies(object, ref));
    if (at < 0) return errorResponse(404, `${kind.slice(0, -1)} ${ref} not found`);
    if (method === 'GET') return { body: objects[at] };
    if (method === 'DELETE') objects.splice(at, 1);
    return action === 'update' ? { body: { Warnings: null } } : {};
  }

  #tasks(ref: string): CannedResponse {
    const rounds = this.#setting.contents?.tasks ?? [[]];
    const tasks = rounds[Math.min(this.#taskPolls, rounds.length - 1)] ?? [];
    if (ref === '') this.#taskPolls += 1;
    return { body: ref === '' ? tasks : tasks.find((task) => identifies(task, ref)) };
  }

  /** Streams in 100-byte chunks that ignore line boundaries, as a network may. */
  #stream(bytes: Buffer, isOpen: boolean): Stream {
    let at = 0;
    return {
      *next() {
        yield { until: () => at < bytes.length || !isOpen, deadline: Number.POSITIVE_INFINITY };
        const chunk = bytes.subarray(at, at + 100);
        at += 100;
        return chunk.length > 0 ? chunk : undefined;
      },
      close: () => {
        this.closed += 1;
      },
    };
  }
}

function encodeResponse(
  { status = 200, headers = {}, body = '', bytes, isOpen = false }: CannedResponse,
  more: FakeEngineOptions['headers'] = {},
) {
  const sent = new Map<string, string>();
  for (const [name, value] of Object.entries({
    ...defaultHeaders,
    ...lowerCase(headers),
    ...lowerCase(more),
  })) {
    if (value !== null) sent.set(name, value);
  }
  const text = typeof body === 'string' ? body : JSON.stringify(body);
  return {
    status,
    headers: sent,
    body: bytes === undefined ? Buffer.from(text) : Buffer.from(bytes, 'base64'),
    isOpen,
  };
}

function lowerCase(
  headers: Readonly<Record<string, string | null>>,
): Readonly<Record<string, string | null>> {
  return Object.fromEntries(Object.entries(headers).map(([name, value]) => [name.toLowerCase(), value]));
}

/** A stored object. Networks have their name and labels at the top level, other objects in their spec. */
interface StoredObject {
  readonly ID?: string;
  readonly Id?: string;
  readonly Name?: string;
  readonly Labels?: Readonly<Record<string, string>>;
  readonly Spec?: Pick<StoredObject, 'Name' | 'Labels'>;
  readonly Description?: { readonly Hostname?: string };
}

interface Filters {
  readonly label?: Readonly<Record<string, true>>;
  readonly name?: Readonly<Record<string, true>>;
}

function nameOf({ Name, Spec, Description }: StoredObject): string {
  return Name ?? Spec?.Name ?? Description?.Hostname ?? '';
}

function identifies(object: StoredObject, ref: string): boolean {
  return [object.ID, object.Id, nameOf(object)].includes(ref);
}

function matchesFilters(object: StoredObject, { label = {}, name = {} }: Filters): boolean {
  const labels = object.Spec?.Labels ?? object.Labels ?? {};
  const names = Object.keys(name);
  return (
    (names.length === 0 || names.some((prefix) => nameOf(object).startsWith(prefix))) &&
    Object.keys(label).every((wanted) => {
      const [key = '', value] = wanted.split('=');
      return labels[key] !== undefined && (value === undefined || labels[key] === value);
    })
  );
}

/** Fills in the fields that a test omits. */
function withDefaults(object: StoredObject): StoredObject {
  return { ...make(object.Spec === undefined ? 'networks' : '', object.Spec ?? object), ...object };
}

function make(kind: string, spec: StoredObject): StoredObject {
  const id = idOf(nameOf(spec));
  if (kind === 'networks') return { Labels: {}, ...spec, Id: id, ...{ Scope: 'swarm' } };
  const created = '2026-01-05T10:00:00.1Z';
  const meta = { Version: { Index: 10 }, CreatedAt: created, UpdatedAt: created };
  return { ID: id, ...meta, Spec: spec, ...{ Endpoint: { Spec: {} } } };
}

/** Every image has a digest. */
function distribution(path: string): object {
  const digest = `sha256:${hash(path.replace(/^\/distribution\//, '')).padEnd(64, '0')}`;
  const descriptor = { mediaType: 'application/vnd.oci.image.index.v1+json', digest, size: 1 };
  return { Descriptor: descriptor, Platforms: [{ architecture: 'amd64', os: 'linux' }] };
}

/** Derived from the name, so that creation order does not matter. */
export function idOf(name: string): string {
  return `id${hash(name).padStart(8, '0')}`.padEnd(25, '0');
}

/** 32-bit FNV-1a, in hexadecimal. */
function hash(text: string): string {
  let value = 0x811c9dc5;
  for (const character of text) value = Math.imul(value ^ (character.codePointAt(0) ?? 0), 0x01000193) >>> 0;
  return value.toString(16);
}
