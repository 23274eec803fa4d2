// Route definitions (method, path pattern, handler), route matching and reply helpers.

import { memoized } from '../model/memoized.ts';
import type { Omission } from '../model/not-simulated.ts';
import type { Schema } from './api/schema.ts';
import { encodeAs, encodeJson } from './encoding/json.ts';
import type { Query } from './encoding/query.ts';
import type { Fiber } from './fiber.ts';
import type { Request, Stream } from './http.ts';
import type { Engine } from './node.ts';

/** A request as its handler sees it. */
export interface RouteCall {
  readonly request: Request;
  readonly query: Query;
  /** The decoded path parameters, in order. */
  readonly params: readonly string[];
  /** The API version in the path, the engine's newest when there is none. */
  readonly version: string;
}

export interface Reply {
  readonly status: number;
  readonly type?: string;
  readonly headers?: readonly (readonly [name: string, value: string])[];
  readonly body: string | Stream;
  readonly items?: readonly string[];
  readonly omission?: Omission;
}

export interface Route {
  readonly method: 'GET' | 'HEAD' | 'POST' | 'PUT' | 'DELETE';
  /** `{}` matches one path segment; `{*}` may also match slashes. */
  readonly path: string;
  /** Returns a fiber only if the reply takes virtual time. */
  readonly handle: (engine: Engine, call: RouteCall) => Reply | Fiber<Reply>;
}

export function json(value: unknown, status = 200): Reply {
  return encodedJson(encodeJson(value), status);
}

/** A JSON reply encoded with the schema of an API type. */
export function typedJson<T>(type: Schema<T>, value: NoInfer<T>, status = 200): Reply {
  return encodedJson(encodeAs(type, value), status);
}

/** A reply with JSON that is already encoded. */
export function encodedJson(text: string, status = 200): Reply {
  return { status, type: 'application/json', body: `${text}\n` };
}

/** A reply with a list of items that are already encoded. */
export function jsonList(items: readonly string[]): Reply {
  // Unlike `join`, concatenation copies no text until the body is read, and a client that polls reads only `items`.
  const text = items.reduce((list, item, i) => (i === 0 ? item : `${list},${item}`), '');
  return { ...encodedJson(`[${text}]`), items };
}

/** A body whose chunks are all known, and need not be text. */
export function binaryBody(parts: readonly Uint8Array[]): Stream {
  const chunks = [...parts];
  return {
    *next() {
      yield* [];
      return chunks.shift();
    },
    close: () => {},
  };
}

export function empty(status = 200): Reply {
  return { status, body: '' };
}

/** Finds the first route that matches a method and decoded path, and extracts its parameters. */
export function findRoute(
  routes: readonly Route[],
  method: string,
  path: string,
): { readonly route: Route; readonly params: readonly string[] } | undefined {
  for (const route of routes) {
    if (route.method !== method) continue;
    const match = patternOf(route.path).exec(path);
    if (match !== null) return { route, params: match.slice(1) };
  }
  return undefined;
}

const patternOf = memoized((path) => {
  const source = path.replaceAll('{*}', '(.+)').replaceAll('{}', '([^/]+)');
  return new RegExp(`^${source}$`, 's');
});
