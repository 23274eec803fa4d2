// The routes that init, join, leave, update, unlock and inspect the swarm.

import { machineNamed } from '../../cluster/machine-named.ts';
import { alreadyInSwarm } from '../../cluster/membership/identity.ts';
import { notManagerError, notManagerNode } from '../../cluster/membership/init.ts';
import { joinTimeoutMessage } from '../../cluster/membership/join.ts';
import type { NodeAnswer } from '../../cluster/types.ts';
import type { ClusterSeed } from '../../manager/state.ts';
import {
  defaultClusterSpec,
  defaultDataPathPort,
  defaultListenPort,
  defaultSubnetSize,
} from '../../model/defaults.ts';
import { millisecond, second } from '../../model/duration.ts';
import { isOlder } from '../../model/engine-versions.ts';
import { attempt } from '../../model/failure.ts';
import type { CallError } from '../../model/messages.ts';
import { isLoopback, parseCidr } from '../../model/networking/ip.ts';
import type { Cluster } from '../../model/objects.ts';
import type { Availability } from '../../model/state.ts';
import {
  addressesOf,
  advertisedAddress,
  checkDataPathAddress,
  hostOf,
  rejectIpv6,
  resolveListenAddress,
  sanitizeAddress,
} from '../address.ts';
import { swarm, swarmInitRequest, swarmJoinRequest, swarmSpec, unlockRequest } from '../api/swarm.ts';
import type * as api from '../api.ts';
import { readBody } from '../encoding/body.ts';
import { boolParameter, parseBool, parseVersion, type Query } from '../encoding/query.ts';
import { engineFailure, invalid, managerFailure, RequestFailure } from '../failure.ts';
import { type Fiber, sleepUntil } from '../fiber.ts';
import {
  configOf,
  type Engine,
  mutate,
  queryTables,
  requestFromNode,
  volatileStateOf,
  waitFor,
} from '../node.ts';
import { empty, json, type Reply, type Route, type RouteCall, typedJson } from '../route.ts';
import { swarmState } from '../swarm-state.ts';
import { emptyClusterSpec, fromSwarmSpec, toSwarm } from '../wire/cluster.ts';
import { parseAvailability } from '../wire/node.ts';

const smallestSubnet = 29;

export const swarmRoutes: readonly Route[] = [
  { method: 'POST', path: '/swarm/init', handle: init },
  { method: 'POST', path: '/swarm/join', handle: join },
  { method: 'POST', path: '/swarm/leave', handle: leave },
  { method: 'GET', path: '/swarm', handle: inspect },
  { method: 'GET', path: '/swarm/unlockkey', handle: unlockKey },
  { method: 'POST', path: '/swarm/update', handle: update },
  { method: 'POST', path: '/swarm/unlock', handle: unlock },
];

/** How long a join request waits. After that the join continues in the background (R-R123). */
const joinWait = 20 * second;
/** Number of attempts, and the delay between them, when polling for a new swarm's cluster object. */
const clusterAttempts = 10;
const clusterRetryDelay = 200 * millisecond;

const notInSwarm = 'This node is not part of a swarm';

function requireNoSwarm(engine: Engine): void {
  const { state } = swarmState(volatileStateOf(engine));
  if (state !== 'inactive') throw new RequestFailure(503, alreadyInSwarm.message);
}

function* init(engine: Engine, { request, version }: RouteCall): Fiber<Reply> {
  const body = adjustForVersion(readBody(request, swarmInitRequest), version);
  if (!body.ForceNewCluster) requireNoSwarm(engine);
  else if (
    swarmState(volatileStateOf(engine)).state !== 'inactive' &&
    volatileStateOf(engine).manager === undefined
  ) {
    throw engineFailure(notManagerNode);
  }
  const own = configOf(engine).addr;
  const listen = sanitizeAddress('ListenAddr', body.ListenAddr);
  checkSpecName(body.Spec);
  const socket = resolveListenAddress(listen, own);
  const advertised = advertisedAddress(body.AdvertiseAddr, listen, own);
  checkDataPathAddress(body.DataPathAddr, own);
  checkAddressPools(body.DefaultAddrPool, body.SubnetSize);
  const port = dataPathPort(body.DataPathPort);
  const answer = yield* requestFromNode(engine, {
    kind: 'node.init',
    forceNewCluster: body.ForceNewCluster,
    seed: seedOf(body, port),
    ...addressesOf(advertised, socket),
  });
  if ('error' in answer) throw engineFailure(answer.error);
  yield* waitFor(engine, () => swarmState(volatileStateOf(engine)).state === 'active');
  const cluster = yield* waitForCluster(engine);
  // Autolock is the only setting that is reset when the request omits it (R-R152).
  const spec = fromSwarmSpec(body.Spec, cluster.spec, cluster.spec);
  try {
    const call = { method: 'cluster.update', version: cluster.meta.version, rotate: [] } as const;
    yield* mutate(engine, { ...call, spec });
  } catch (error) {
    if (!(error instanceof RequestFailure)) throw error;
    throw new RequestFailure(500, `error updating cluster settings: ${error.message}`);
  }
  return json(volatileStateOf(engine).identity?.nodeId ?? '');
}

/** Drops the fields that the client's API version does not have. */
function adjustForVersion(request: api.SwarmInitRequest, version: string): api.SwarmInitRequest {
  return {
    ...request,
    ...(isOlder(version, '1.39') && { DefaultAddrPool: null, SubnetSize: 0 }),
    ...(isOlder(version, '1.40') && { DataPathPort: 0 }),
  };
}

function seedOf(request: api.SwarmInitRequest, port: number): ClusterSeed {
  const pools = request.DefaultAddrPool ?? [];
  return {
    availability: parseNewAvailability(request.Availability),
    autoLock: request.AutoLockManagers,
    ...(pools.length > 0 && { defaultAddressPool: pools }),
    ...(pools.length > 0 && request.SubnetSize !== 0 && { subnetSize: request.SubnetSize }),
    dataPathPort: port,
  };
}

/** Like `parseAvailability`, but fails with 500: the daemon assigns no status here. */
function parseNewAvailability(text: string): Availability {
  try {
    return parseAvailability(text);
  } catch (error) {
    if (error instanceof RequestFailure) throw new RequestFailure(500, error.message);
    throw error;
  }
}

/** Waits for the cluster object. The first leader creates it shortly after the node becomes ready. */
function* waitForCluster(engine: Engine): Fiber<Cluster> {
  for (let tries = 0; tries < clusterAttempts; tries++) {
    const [cluster] = (yield* queryTables(engine, 'cluster')).cluster;
    if (cluster !== undefined) return cluster;
    yield* sleepUntil(engine.swarm.world.now + clusterRetryDelay);
  }
  throw new RequestFailure(500, 'empty list of clusters was returned');
}

function checkSpecName({ Name = '' }: api.SwarmSpec): void {
  if (Name !== '' && Name !== defaultClusterSpec.name) {
    throw invalid(`swarm spec must be named "${defaultClusterSpec.name}"`);
  }
}

function* join(engine: Engine, { request }: RouteCall): Fiber<Reply> {
  const body = readBody(request, swarmJoinRequest);
  requireNoSwarm(engine);
  const own = configOf(engine).addr;
  const listen = sanitizeAddress('ListenAddr', body.ListenAddr);
  const [remote, ...others] = body.RemoteAddrs ?? [];
  if (remote === undefined) throw invalid('at least 1 RemoteAddr is required to join');
  const [manager = ''] = [remote, ...others].map((address) => sanitizeAddress('remoteAddr', address));
  rejectIpv6(hostOf(manager) ?? manager);
  const socket = resolveListenAddress(listen, own);
  // The advertise address is optional for a join, so an invalid one is ignored.
  const advertised = attempt(
    RequestFailure,
    () =>
      advertisedAddress(body.AdvertiseAddr, listen, own) ??
      // An address that was given stays when the machine gets another.
      (body.AdvertiseAddr === '' ? undefined : `${own}:${defaultListenPort}`),
  );
  checkDataPathAddress(body.DataPathAddr, own);
  const availability = parseNewAvailability(body.Availability);
  const deadline = engine.swarm.world.now + joinWait;
  const answer = yield* requestFromNode(engine, {
    kind: 'node.join',
    ...machineAt(engine, manager),
    token: body.JoinToken,
    availability,
    ...addressesOf(advertised, socket),
  });
  if ('error' in answer) throw joinFailure(answer.error);
  const isReady = (): boolean => swarmState(volatileStateOf(engine)).state === 'active';
  yield* waitFor(engine, isReady, deadline);
  if (!isReady()) throw new RequestFailure(503, joinTimeoutMessage);
  return empty();
}

/**
 * Resolves a join address to a machine by IP, hostname or advertised address. If there is none, nothing
 * responds and the join times out.
 * @returns the machine, plus the port unless it is 2377
 */
function machineAt(engine: Engine, address: string): { readonly manager: string; readonly port?: number } {
  const host = hostOf(address) ?? address;
  const port = Number(address.slice(host.length + 1));
  const found = isLoopback(host) ? engine.host : machineNamed(engine.swarm.world, host);
  if (found === undefined) return { manager: address };
  return { manager: found, ...(port !== defaultListenPort && { port }) };
}

/** Errors from the swarm keep their gRPC code. Errors raised by this node have no status (500), or 503. */
function joinFailure(error: CallError): RequestFailure {
  if (error.message === 'invalid join token') return new RequestFailure(500, error.message);
  if (error.message.startsWith('connection error')) return managerFailure(error);
  const own =
    error.code === 'Unavailable' ||
    /^remote CA does not match|^manager stopped: |: x509: /.test(error.message);
  return own ? engineFailure(error) : managerFailure(error);
}

function* leave(engine: Engine, { query }: RouteCall): Fiber<Reply> {
  return yield* runCommand(engine, { kind: 'node.leave', force: boolParameter(query, 'force') });
}

/** Sends a command and replies with an empty body or with the node's error. */
function* runCommand(engine: Engine, command: Parameters<typeof requestFromNode>[1]): Fiber<Reply> {
  const answer: NodeAnswer = yield* requestFromNode(engine, command);
  if ('error' in answer) throw engineFailure(answer.error);
  return empty();
}

function* inspect(engine: Engine): Fiber<Reply> {
  return typedJson(swarm, toSwarm(yield* currentCluster(engine), engine.view));
}

function* currentCluster(engine: Engine): Fiber<Cluster> {
  const [cluster] = (yield* queryTables(engine, 'cluster')).cluster;
  if (cluster === undefined) throw new RequestFailure(503, notInSwarm);
  return cluster;
}

function* unlockKey(engine: Engine): Fiber<Reply> {
  const response: api.UnlockKey = { UnlockKey: (yield* currentCluster(engine)).unlockKey };
  return json(response);
}

const rotations = [
  ['rotateWorkerToken', 'worker-token'],
  ['rotateManagerToken', 'manager-token'],
  ['rotateManagerUnlockKey', 'unlock-key'],
] as const;

function isRotated(query: Query, name: string): boolean {
  const text = query.get(name) ?? '';
  const value = text === '' ? false : parseBool(text);
  if (value === undefined) throw invalid(`invalid value for ${name}: ${text}`);
  return value;
}

function* update(engine: Engine, { request, query }: RouteCall): Fiber<Reply> {
  const body = readBody(request, swarmSpec);
  const version = parseVersion(query, 'swarm');
  const rotate = rotations.flatMap(([name, what]) => (isRotated(query, name) ? [what] : []));
  const cluster = yield* currentCluster(engine);
  checkSpecName(body);
  const spec = fromSwarmSpec(body, emptyClusterSpec, cluster.spec);
  yield* mutate(engine, { method: 'cluster.update', version, spec, rotate });
  return empty();
}

function* unlock(engine: Engine, { request }: RouteCall): Fiber<Reply> {
  const { UnlockKey: key } = readBody(request, unlockRequest);
  const memory = volatileStateOf(engine);
  if (memory.locked === undefined) {
    if (memory.manager !== undefined) throw new RequestFailure(409, 'swarm is not locked');
    throw engineFailure(notManagerError(memory));
  }
  const reply = yield* runCommand(engine, { kind: 'node.unlock', key });
  // There is no timeout: without a quorum, it waits until other managers are unlocked (moby: UnlockSwarm).
  yield* waitFor(engine, () => swarmState(volatileStateOf(engine)).state !== 'pending');
  return reply;
}

/**
 * @param pools null if none are given, in which case the size is ignored
 * @throws RequestFailure 500, because the daemon assigns these errors no status
 */
function checkAddressPools(pools: readonly string[] | null, subnetSize: number): void {
  if (pools === null) return;
  const size = subnetSize === 0 ? defaultSubnetSize : subnetSize;
  if (size > smallestSubnet) throw new RequestFailure(500, `subnet size is out of range: ${size}`);
  for (const pool of pools) {
    const prefix = Number(/^[^/]*\/([0-9]{1,2})$/.exec(pool)?.[1]);
    if (parseCidr(pool) === undefined || !Number.isInteger(prefix)) {
      throw new RequestFailure(500, `invalid base pool ${pool}: invalid CIDR address: ${pool}`);
    }
    if (prefix > size) {
      throw new RequestFailure(
        500,
        `invalid CIDR: ${JSON.stringify(pool)}. Subnet size is too small for pool: ${size}`,
      );
    }
  }
}

/**
 * Validates the port; 0 selects the default.
 * @throws RequestFailure 500
 */
function dataPathPort(port: number): number {
  if (port === 0) return defaultDataPathPort;
  if (port >= 1_024 && port <= 49_151) return port;
  throw new RequestFailure(500, `Datapath port number is not in valid range (1024-49151) : ${port}`);
}
