// Engine API routes that are not simulated. Each responds with the reason.

import type { Omission } from '../../model/not-simulated.ts';
import { NotSimulatedRequest, RequestFailure } from '../failure.ts';
import type { Engine } from '../node.ts';
import { json, type Route, type RouteCall } from '../route.ts';

type Method = Route['method'];

const noContent = {
  what: 'image content is not simulated',
  remedy: 'an image has only a name, a digest and a behaviour profile',
};
const noBuilds = {
  what: 'BuildKit is not simulated',
  remedy: 'run docker build in a swarmlab script or shell, or describe the image with lab image',
};
const noPlugins = {
  what: 'installing plugins is not simulated',
  remedy: 'machines have the built-in drivers and the driver of every cluster volume',
};
const noFiles = {
  what: 'the whole file system of a container is not simulated',
  remedy: 'copy a path with docker cp',
};

const reasons: readonly (readonly [reason: Omission, method: Method, ...paths: readonly string[]])[] = [
  [noBuilds, 'POST', '/build/cancel', '/session', '/grpc'],
  [noContent, 'GET', '/images/{*}/history'],
  [
    { what: 'registry search is not simulated', remedy: 'the registry has an image for any name' },
    'GET',
    '/images/search',
  ],
  [noFiles, 'GET', '/containers/{}/export', '/containers/{}/changes'],
  [
    { what: 'attaching over a WebSocket is not simulated', remedy: 'use POST /containers/ID/attach' },
    'GET',
    '/containers/{}/attach/ws',
  ],
  [noPlugins, 'GET', '/plugins/privileges'],
  [noPlugins, 'POST', '/plugins/pull', '/plugins/create'],
];

const rejectedRoutes: readonly Route[] = reasons.flatMap(([reason, method, ...paths]) =>
  paths.map((path) => ({
    method,
    path,
    handle: () => {
      throw new NotSimulatedRequest(reason.what, reason.remedy);
    },
  })),
);

/** No plugins are installed, so every lookup fails. */
function noPlugin(_engine: Engine, { params: [name = ''] }: RouteCall): never {
  throw new RequestFailure(404, `plugin ${JSON.stringify(name)} not found`);
}

export const notSimulated: readonly Route[] = [
  ...rejectedRoutes,
  { method: 'GET', path: '/plugins', handle: () => json([]) },
  { method: 'GET', path: '/plugins/{*}/json', handle: noPlugin },
  { method: 'DELETE', path: '/plugins/{*}', handle: noPlugin },
  ...['enable', 'disable', 'push', 'upgrade', 'set'].map(
    (action): Route => ({ method: 'POST', path: `/plugins/{*}/${action}`, handle: noPlugin }),
  ),
];
