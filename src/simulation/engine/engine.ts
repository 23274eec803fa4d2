// The Docker Engine API of one node, as a function from request to response. Sockets are in serve/. Several
// requests may be in flight at once; each is a fiber, and none blocks the world.

import type { Swarm } from '../cluster/swarm.ts';
import type { Release } from '../model/engine-versions.ts';
import { ParseFailure } from '../model/failure.ts';
import { splitAt } from '../model/labels.ts';
import type { ErrorResponse } from './api.ts';
import { deployRace } from './deploy-race.ts';
import { parseQuery, unescapePart } from './encoding/query.ts';
import { NotSimulatedRequest, RequestFailure } from './failure.ts';
import type { Fiber } from './fiber.ts';
import { ConnectionLost, type Endpoint, type Headers, type Request, type Response } from './http.ts';
import { type Engine, volatileStateOf, waitFor } from './node.ts';
import { findRoute, json, type Reply, type RouteCall } from './route.ts';
import { routes } from './routes.ts';
import { checkVersion, engineRelease } from './version.ts';
import { standardView, type View } from './view.ts';

/** Creates the engine of a machine, which may be up or down. It has no state of its own. */
export function createEngine(swarm: Swarm, host: string, view: View = standardView): Endpoint {
  const engine: Engine = { swarm, host, view };
  return { request: (request) => respond(engine, request), deployRace: () => deployRace(swarm) };
}

/**
 * Creates a read-only engine. It responds without advancing virtual time, and throws ReadOnlyViolation for
 * any request that would send a command to the node.
 */
export function createReadOnlyEngine(swarm: Swarm, host: string, view: View = standardView): Endpoint {
  const engine: Engine = { swarm, host, view, readOnly: true };
  return { request: (request) => respond(engine, request) };
}

/** @throws ConnectionLost */
function* respond(engine: Engine, request: Request): Fiber<Response> {
  // A daemon that is shutting down accepts no new connections.
  if (volatileStateOf(engine).shutdown !== undefined) throw new ConnectionLost();
  const { world } = engine.swarm;
  // A paused machine accepts the connection but does not respond, and neither does a daemon that is starting.
  const isStarting = (): boolean => !engine.readOnly && volatileStateOf(engine).startup !== undefined;
  yield* waitFor(engine, () => !world.isPaused(engine.host) && !isStarting());
  const release = engineRelease(engine);
  let reply: Reply;
  try {
    reply = yield* dispatch(engine, request, release);
  } catch (error) {
    if (!(error instanceof RequestFailure || error instanceof ParseFailure)) throw error;
    const body: ErrorResponse = { message: error.message };
    reply = json(body, error instanceof RequestFailure ? error.status : 400);
    if (error instanceof NotSimulatedRequest) reply = { ...reply, omission: error.omission };
  }
  return {
    status: reply.status,
    headers: headersOf(reply, release),
    body: request.method === 'HEAD' ? '' : reply.body,
    ...(reply.items && { items: reply.items }),
    ...(reply.omission && { omission: reply.omission }),
  };
}

function* dispatch(engine: Engine, request: Request, release: Release): Fiber<Reply> {
  const [target = '', search = ''] = splitAt(request.target, '?');
  const path = unescapePart(target);
  const versioned = /^\/v([0-9.]+)(\/.*)$/s.exec(path);
  const [, version = release.api.newest, rest = path] = versioned ?? [];
  const found = findRoute(routes, request.method, rest);
  if (found === undefined) throw new RequestFailure(404, 'page not found');
  checkVersion(version, release);
  const call: RouteCall = { request, query: parseQuery(search), params: found.params, version };
  const reply = found.route.handle(engine, call);
  return 'next' in reply ? yield* reply : reply;
}

function headersOf({ type, headers }: Reply, { version, api }: Release): Headers {
  return new Map([
    ['api-version', api.newest],
    ['docker-experimental', 'false'],
    ['ostype', 'linux'],
    ['server', `Docker/${version} (linux)`],
    ...(type === undefined ? [] : [['content-type', type] as const]),
    ...(headers ?? []),
  ]);
}
