// The routes for local and cluster volumes.

import { hexOf } from '../../model/encoding/hex.ts';
import { isOlder } from '../../model/engine-versions.ts';
import type { Volume } from '../../model/objects.ts';
import { anonymousLabel, createVolumeError } from '../../model/volume-options.ts';
import { volumeCreateRequest, volumeList, volume as volumeType, volumeUpdateRequest } from '../api/volume.ts';
import type * as api from '../api.ts';
import { readBody } from '../encoding/body.ts';
import {
  booleanFilter,
  checkFilterKeys,
  hasLabels,
  matchesExactly,
  matchesPattern,
  parseFilters,
} from '../encoding/filters.ts';
import { boolParameter, parseVersion } from '../encoding/query.ts';
import { invalid, RequestFailure } from '../failure.ts';
import { attemptFiber, type Fiber } from '../fiber.ts';
import { containersUsingVolume, localVolumes } from '../local-volumes.ts';
import {
  type Engine,
  mutate,
  queryTables,
  requireManager,
  sendCommand,
  volatileStateOf,
  waitFor,
} from '../node.ts';
import { empty, type Reply, type Route, type RouteCall, typedJson } from '../route.ts';
import { fromMap } from '../wire/common.ts';
import { fromVolumeRequest, toClusterVolume } from '../wire/volume.ts';

export const volumeRoutes: readonly Route[] = [
  { method: 'GET', path: '/volumes', handle: list },
  { method: 'POST', path: '/volumes/create', handle: create },
  { method: 'GET', path: '/volumes/{*}', handle: inspect },
  { method: 'PUT', path: '/volumes/{*}', handle: update },
  { method: 'DELETE', path: '/volumes/{*}', handle: remove },
];

/** Cluster volumes are visible from this API version. */
const clusterVersion = '1.42';

function seesClusterVolumes(engine: Engine, version: string): boolean {
  return volatileStateOf(engine).manager !== undefined && !isOlder(version, clusterVersion);
}

/** The cluster volumes; empty if this node is not a manager, the client is too old or the query fails. */
function* clusterVolumes(engine: Engine, version: string): Fiber<readonly Volume[]> {
  if (!seesClusterVolumes(engine, version)) return [];
  return (yield* attemptFiber(RequestFailure, queryTables(engine, 'volume')))?.volume ?? [];
}

/** Filters apply only to local volumes; cluster volumes are always listed. */
function* list(engine: Engine, { query, version }: RouteCall): Fiber<Reply> {
  const filters = parseFilters(query);
  checkFilterKeys(filters, ['dangling', 'driver', 'label', 'name']);
  const dangling = filters.has('dangling') ? booleanFilter(filters, 'dangling', false) : undefined;
  const here = localVolumes(engine).filter(
    ({ Name, Driver, Labels }) =>
      matchesPattern(filters, 'name', Name) &&
      matchesExactly(filters, 'driver', Driver) &&
      hasLabels(filters, 'label', Labels ?? {}) &&
      (dangling === undefined || dangling === (containersUsingVolume(engine, Name).length === 0)),
  );
  const clusterScoped = yield* clusterVolumes(engine, version);
  const response: api.VolumeList = {
    Volumes: [...here, ...clusterScoped.map((volume) => toClusterVolume(volume, engine.view))],
    Warnings: null,
  };
  return typedJson(volumeList, response);
}

/** Finds a cluster volume by full ID, name or unique ID prefix. */
function findClusterVolume(key: string, volumes: readonly Volume[]): Volume | undefined {
  const prefixed = volumes.filter(({ id }) => id.startsWith(key));
  return (
    volumes.find(({ id }) => id === key) ??
    volumes.find(({ spec }) => spec.name === key) ??
    (prefixed.length === 1 ? prefixed[0] : undefined)
  );
}

function* inspect(engine: Engine, { params: [name = ''], version }: RouteCall, status = 200): Fiber<Reply> {
  const local = localVolumes(engine).find((volume) => volume.Name === name);
  if (local !== undefined) return typedJson(volumeType, local, status);
  if (!seesClusterVolumes(engine, version)) throw missing(name);
  return typedJson(volumeType, toClusterVolume(yield* getClusterVolume(engine, name), engine.view), status);
}

function* getClusterVolume(engine: Engine, key: string): Fiber<Volume> {
  const found = findClusterVolume(key, (yield* queryTables(engine, 'volume')).volume);
  if (found === undefined) throw new RequestFailure(404, `volume ${key} not found`);
  return found;
}

function missing(name: string): RequestFailure {
  return new RequestFailure(404, `get ${name}: no such volume`);
}

function* create(engine: Engine, call: RouteCall): Fiber<Reply> {
  const { request, version } = call;
  const body = readBody(request, volumeCreateRequest);
  const { ClusterVolumeSpec, Driver = '', DriverOpts, Labels, Name = '' } = body;
  if (ClusterVolumeSpec !== undefined && !isOlder(version, clusterVersion)) {
    const rest = { name: Name, labels: fromMap(Labels), driver: Driver, driverOptions: fromMap(DriverOpts) };
    requireManager(engine);
    const spec = fromVolumeRequest(ClusterVolumeSpec, rest);
    const id = yield* mutate(engine, { method: 'volume.create', spec });
    return yield* inspect(engine, { ...call, params: [id] }, 201);
  }
  if (Driver !== '' && Driver !== 'local') {
    throw new RequestFailure(
      404,
      `create ${Name}: error looking up volume plugin ${Driver}: plugin "${Driver}" not found`,
    );
  }
  const { seed, handled } = engine.swarm.world;
  const name = Name === '' ? hexOf(`${seed}/${engine.host}/${handled}`, 64) : Name;
  const exists = localVolumes(engine).some((volume) => volume.Name === name);
  const error = exists ? undefined : createVolumeError(name, fromMap(DriverOpts));
  if (error !== undefined) throw invalid(error);
  const labels = { ...Labels, ...(Name === '' && { [anonymousLabel]: '' }) };
  const created = { name, options: fromMap(DriverOpts), labels: fromMap(labels) };
  sendCommand(engine, { kind: 'node.make-volume', ...created });
  yield* waitFor(engine, () => volatileStateOf(engine).volumes.has(name));
  return yield* inspect(engine, { ...call, params: [name] }, 201);
}

const availabilities = ['active', 'pause', 'drain'] as const;

function* update(engine: Engine, { request, query, params: [key = ''] }: RouteCall): Fiber<Reply> {
  requireManager(engine);
  const version = parseVersion(query, 'volume');
  const { Spec } = readBody(request, volumeUpdateRequest);
  const found = yield* getClusterVolume(engine, key);
  // The daemon reads nothing else of the request.
  const availability = availabilities.find((each) => each === Spec?.Availability) ?? found.spec.availability;
  const spec = { ...found.spec, availability };
  yield* mutate(engine, { method: 'volume.update', volumeId: found.id, version, spec });
  return empty();
}

function* remove(engine: Engine, { query, params: [name = ''], version }: RouteCall): Fiber<Reply> {
  const force = boolParameter(query, 'force');
  if (localVolumes(engine).some((volume) => volume.Name === name)) {
    const users = containersUsingVolume(engine, name);
    if (users.length > 0) {
      throw new RequestFailure(409, `remove ${name}: volume is in use - [${users.join(', ')}]`);
    }
    sendCommand(engine, { kind: 'node.drop-volume', name });
    yield* waitFor(engine, () => !volatileStateOf(engine).volumes.has(name));
    return empty(204);
  }
  if (!force && !seesClusterVolumes(engine, version)) throw missing(name);
  const found = force
    ? findClusterVolume(name, yield* clusterVolumes(engine, version))
    : yield* getClusterVolume(engine, name);
  if (found !== undefined) yield* mutate(engine, { method: 'volume.remove', volumeId: found.id, force });
  return empty(204);
}
