// Routes that create a standalone container, and connect it to networks.

import {
  addressInUseError,
  attachTimeout,
  attachTimeoutError,
  configOnlyError,
  isPending,
} from '../../agent/attachments.ts';
import type { ContainerNetwork } from '../../agent/config.ts';
import { type Container, isStandalone, isUp } from '../../agent/container.ts';
import { findImage, noSuchImageError } from '../../agent/local-images.ts';
import { isOlder } from '../../model/engine-versions.ts';
import { imageConfig } from '../../model/images/image-config.ts';
import { assert } from '../../sim/assert.ts';
import { endpointSettings } from '../api/container.ts';
import { bool, pointer, struct, text } from '../api/schema.ts';
import { checkContainerName, toContainerConfig } from '../containers/config.ts';
import { networkConflict, toContainerNetwork } from '../containers/endpoint-settings.ts';
import { discardedLimitWarnings } from '../containers/host-config-checks.ts';
import { findContainer, isGone, matchingContainers } from '../containers/local-containers.ts';
import { createRequest } from '../containers/request.ts';
import { createRequestAsOf } from '../containers/request-versions.ts';
import { readBody } from '../encoding/body.ts';
import { engineFailure, invalid, NotSimulatedRequest, RequestFailure } from '../failure.ts';
import type { Fiber } from '../fiber.ts';
import { inspectSwarmNetworks } from '../networks/endpoints.ts';
import { localNetworks } from '../networks/local-networks.ts';
import { type Engine, requestFromNode, sendCommand, volatileStateOf, waitFor } from '../node.ts';
import { checkPlatform } from '../platform.ts';
import { empty, json, type Reply, type Route, type RouteCall } from '../route.ts';
import { findNetworkHere } from './networks.ts';

export const containerCreateRoutes: readonly Route[] = [
  { method: 'POST', path: '/containers/create', handle: create },
  { method: 'POST', path: '/networks/{}/connect', handle: connect },
  { method: 'POST', path: '/networks/{}/disconnect', handle: disconnect },
];

/** Creates a container. A missing image gives 404, after which the client pulls the image and tries again. */
function* create(engine: Engine, { request, query, version }: RouteCall): Fiber<Reply> {
  const { request: body, warnings } = createRequestAsOf(readBody(request, createRequest), version);
  if (!isOlder(version, '1.41')) checkPlatform(engine, query.get('platform'));
  if (body.Image === '') throw invalid('config cannot be empty in order to create a container');
  const given = query.get('name') ?? '';
  const name = given.replace(/^\//, '');
  const { images } = volatileStateOf(engine);
  const image = images.get(findImage(images, body.Image) ?? '');
  if (image === undefined) throw new RequestFailure(404, noSuchImageError(body.Image));
  const config = toContainerConfig(engine, name, body, imageConfig(image));
  if (given !== '') checkContainerName(given);
  const answer = yield* requestFromNode(engine, { kind: 'node.create-container', config });
  if ('error' in answer) throw engineFailure(answer.error);
  assert('created' in answer, 'a create is answered with an ID');
  const discardsPorts = config.ports.length > 0 && config.networks.some((network) => network.name === 'host');
  const Warnings = [
    ...discardedLimitWarnings(body.HostConfig),
    ...(discardsPorts ? ['Published ports are discarded when using host network mode'] : []),
    ...warnings,
  ];
  return json({ Id: answer.created, Warnings }, 201);
}

export const connectRequest = struct('network.ConnectOptions', {
  Container: text,
  EndpointConfig: pointer(endpointSettings),
});
export const disconnectRequest = struct('network.DisconnectOptions', { Container: text, Force: bool });

function findStandalone(engine: Engine, key: string): Container {
  const { container } = findContainer(engine, key);
  if (isStandalone(container)) return container;
  throw new NotSimulatedRequest(
    "connecting or disconnecting a task's container is not simulated",
    'set the networks of its service',
  );
}

function findConnection({ networks }: Container, key: string): ContainerNetwork | undefined {
  return (
    networks.find(({ name }) => name === key) ?? networks.find(({ networkId }) => networkId.startsWith(key))
  );
}

/** Connects a container to a network. A stopped container gets its address, or an error, only when it starts. */
function* connect(engine: Engine, { request, params: [key = ''] }: RouteCall): Fiber<Reply> {
  const body = readBody(request, connectRequest);
  const container = findStandalone(engine, body.Container);
  const network = toContainerNetwork(engine, key, body.EndpointConfig);
  const existing = findConnection(container, network.networkId) ?? findConnection(container, key);
  if (existing !== undefined && isUp(container)) {
    const { name } = container.config;
    throw existing.scope === 'swarm'
      ? new RequestFailure(409, `${name} is already attached to network ${existing.name}`)
      : new RequestFailure(403, `endpoint with name ${name} already exists in network ${existing.name}`);
  }
  // If a stopped container is connected again, it keeps its old settings on a local network, but gets the new settings
  // on a swarm network.
  if (existing?.scope === 'local') return empty(200);
  if (existing !== undefined) yield* removeConnection(engine, container, existing);
  if (network.name === 'host') {
    throw invalid(
      'cannot connect container to host network - container must be created in host network mode',
    );
  }
  const conflict = networkConflict([...container.networks, network]);
  if (conflict !== undefined) throw invalid(conflict);
  sendCommand(engine, { kind: 'node.connect-container', taskId: container.key, network });
  const isDone = (): boolean => {
    const added = findConnection(container, key);
    return isGone(engine, container) || (added !== undefined && !(isUp(container) && isPending(added)));
  };
  yield* waitFor(engine, isDone, engine.swarm.world.now + attachTimeout);
  const error = isDone() ? findConnection(container, key)?.error : attachTimeoutError;
  if (error === undefined) return empty(200);
  yield* removeConnection(engine, container, network);
  if (error === addressInUseError || error === configOnlyError) throw new RequestFailure(403, error);
  throw new RequestFailure(/^network \S+ not found$/.test(error) ? 404 : 500, error);
}

function* disconnect(engine: Engine, { request, params: [key = ''] }: RouteCall): Fiber<Reply> {
  const body = readBody(request, disconnectRequest);
  if (body.Force && matchingContainers(engine, body.Container).length === 0)
    throw noEndpoint(engine, key, body.Container);
  const container = findStandalone(engine, body.Container);
  const network = findConnection(container, key);
  if (network === undefined) throw notConnected(engine, container, key, body.Force);
  if (network.name === 'host' && isUp(container)) {
    throw invalid(
      'cannot disconnect container from host network - container was created in host network mode',
    );
  }
  yield* removeConnection(engine, container, network);
  return empty(200);
}

function notConnected(engine: Engine, container: Container, key: string, force: boolean): RequestFailure {
  const found = [...localNetworks(engine), ...inspectSwarmNetworks(engine)].find(
    ({ Name, Id }) => Name === key || Id.startsWith(key),
  );
  const prefix = `container ${container.id} is not connected to`;
  if (!isUp(container) || (found === undefined && force))
    return new RequestFailure(500, `${prefix} the network ${found?.Name ?? key}`);
  return found === undefined
    ? new RequestFailure(404, `network ${key} not found`)
    : new RequestFailure(500, `${prefix} network ${found.Name}`);
}

/**
 * The error for a forced disconnect of a name that matches no container. Docker would remove a stale endpoint of that
 * name, but swarmlab never leaves one behind.
 */
function noEndpoint(engine: Engine, key: string, name: string): RequestFailure {
  const { Containers } = findNetworkHere(engine, key);
  return Object.values(Containers ?? {}).some(({ Name }) => Name === name)
    ? new NotSimulatedRequest(
        `removing the endpoint ${name} is not simulated`,
        'only containers can be disconnected',
      )
    : new RequestFailure(404, `endpoint ${name} not found`);
}

function* removeConnection(
  engine: Engine,
  container: Container,
  { networkId }: ContainerNetwork,
): Fiber<void> {
  sendCommand(engine, { kind: 'node.disconnect-container', taskId: container.key, networkId });
  yield* waitFor(
    engine,
    () => isGone(engine, container) || container.networks.every((each) => each.networkId !== networkId),
  );
}
