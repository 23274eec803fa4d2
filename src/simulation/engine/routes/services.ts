// The routes that create, inspect, list, update, roll back and remove services. Checks run in the daemon's
// order (R-D5).

import { groupTasks } from '../../manager/orchestrator/slot.ts';
import { isOlder } from '../../model/engine-versions.ts';
import { equalData } from '../../model/equal.ts';
import { familiarImage, tryParseImage, withDefaultTag } from '../../model/images/image.ts';
import type { Network, Service } from '../../model/objects.ts';
import type { ServiceSpec } from '../../model/spec.ts';
import { slice } from '../api/schema.ts';
import { serviceSpec, service as serviceType } from '../api/service.ts';
import type * as api from '../api.ts';
import { readBody } from '../encoding/body.ts';
import {
  checkFilterKeys,
  type Filters,
  matchesExactly,
  matchesLabels,
  matchesPrefix,
  parseFilters,
} from '../encoding/filters.ts';
import { encodeAs } from '../encoding/json.ts';
import { cachedJson } from '../encoding/json-cache.ts';
import { parseVersion, strictBool } from '../encoding/query.ts';
import { invalid, managerFailure, RequestFailure } from '../failure.ts';
import type { Fiber } from '../fiber.ts';
import { findService } from '../lookup.ts';
import { randomName } from '../names.ts';
import { findLocalNetwork } from '../networks/local-networks.ts';
import { type Engine, mutate, queryTables, requestFromNode, requireManager } from '../node.ts';
import { serviceAsOf } from '../older-versions.ts';
import { empty, encodedJson, json, type Reply, type Route, type RouteCall, typedJson } from '../route.ts';
import { toService, toServiceStatus } from '../wire/service.ts';
import { fromServiceSpec, withDefaults } from '../wire/service-spec.ts';
import { serviceLogs } from './logs.ts';

export const serviceRoutes: readonly Route[] = [
  { method: 'GET', path: '/services', handle: list },
  { method: 'POST', path: '/services/create', handle: create },
  { method: 'GET', path: '/services/{}', handle: inspect },
  { method: 'POST', path: '/services/{}/update', handle: update },
  { method: 'DELETE', path: '/services/{}', handle: remove },
  { method: 'GET', path: '/services/{}/logs', handle: serviceLogs },
];

/** Service lists can include task counts from this API version. */
const statusVersion = '1.41';

function* list(engine: Engine, { query, version }: RouteCall): Fiber<Reply> {
  const filters = parseFilters(query);
  const status = !isOlder(version, statusVersion) && strictBool(query, 'status');
  requireManager(engine);
  checkFilterKeys(filters, ['name', 'id', 'label', 'mode', 'runtime']);
  const { service, task } = yield* queryTables(engine, 'service', ...(status ? (['task'] as const) : []));
  const found = service.filter((each) => matches(each, filters));

  const tasks = groupTasks(task, ({ serviceId }) => serviceId);
  return typedJson(
    slice(serviceType),
    found.map((each) => ({
      ...toService(each, engine.view),
      ServiceStatus: status ? toServiceStatus(each, tasks.get(each.id) ?? []) : undefined,
    })),
  );
}

function matches(service: Service, filters: Filters): boolean {
  const { id, spec } = service;
  return (
    matchesPrefix(filters, 'name', spec.name) &&
    matchesPrefix(filters, 'id', id) &&
    matchesLabels(filters, 'label', spec.labels) &&
    matchesExactly(filters, 'mode', spec.mode.kind) &&
    matchesExactly(filters, 'runtime', 'container')
  );
}

function* inspect(engine: Engine, { query, params: [key = ''] }: RouteCall): Fiber<Reply> {
  const insertDefaults = strictBool(query, 'insertDefaults');
  const { service } = yield* queryTables(engine, 'service');
  const record = findService(key, service);
  const { view } = engine;
  const encode = (): string => {
    const found = toService(record, view);
    return encodeAs(serviceType, insertDefaults ? { ...found, Spec: withDefaults(found.Spec) } : found);
  };
  return encodedJson(cachedJson(record, [view.calendar, insertDefaults], encode));
}

function* create(engine: Engine, { request, version }: RouteCall): Fiber<Reply> {
  const body = serviceAsOf(readBody(request, serviceSpec), version);
  requireManager(engine);
  const spec = fromServiceSpec(yield* resolveNetworks(engine, body), randomName(engine));
  const auth = request.headers.get('x-registry-auth') ?? '';
  const { pinned, Warnings } = yield* pinImage(engine, withAuth(spec, auth), version);
  const created = yield* mutate(engine, { method: 'service.create', spec: pinned });
  const response: api.ServiceCreateResponse = { ID: created, Warnings };
  return json(response, 201);
}

function withAuth(spec: ServiceSpec, registryAuth: string): ServiceSpec {
  if (registryAuth === '') return spec;
  return { ...spec, task: { ...spec.task, container: { ...spec.task.container, registryAuth } } };
}

/**
 * Before API 1.30 the daemon, not the client, resolves an image's digest (moby: daemon/cluster/services.go).
 */
function* pinImage(
  engine: Engine,
  spec: ServiceSpec,
  version: string,
): Fiber<{ readonly pinned: ServiceSpec; readonly Warnings: readonly string[] | null }> {
  if (!isOlder(version, '1.30')) return { pinned: spec, Warnings: null };
  const { image, registryAuth } = spec.task.container;
  const named = tryParseImage(image);
  // The manager rejects invalid references later.
  if (named === undefined || named.digest !== undefined) return { pinned: spec, Warnings: null };
  const answer = yield* requestFromNode(engine, { kind: 'node.look-up', image, auth: registryAuth });
  if ('image' in answer) {
    const container = {
      ...spec.task.container,
      image: familiarImage({ ...withDefaultTag(named), digest: answer.image.digest }),
    };
    return { pinned: { ...spec, task: { ...spec.task, container } }, Warnings: null };
  }
  const warning = `image ${image} could not be accessed on a registry to record
its digest. Each node will access ${image} independently,
possibly leading to different nodes running different
versions of the image.
`;
  return { pinned: spec, Warnings: [warning] };
}

function* update(engine: Engine, call: RouteCall): Fiber<Reply> {
  const { request, query, params } = call;
  const [key = ''] = params;
  const body = serviceAsOf(readBody(request, serviceSpec), call.version);
  const version = parseVersion(query, 'service');
  requireManager(engine);
  const spec = fromServiceSpec(yield* resolveNetworks(engine, body), randomName(engine));
  const { service } = yield* queryTables(engine, 'service');
  const current = findService(key, service);
  const auth =
    request.headers.get('x-registry-auth') || authFrom(current, query.get('registryAuthFrom') ?? '');
  const rollback = query.get('rollback') ?? '';
  if (!['', 'none', 'previous'].includes(rollback)) {
    throw new RequestFailure(500, `unrecognized rollback option ${rollback}`);
  }
  checkDeprecatedNetworks(current.spec, spec);
  const { pinned, Warnings } = yield* pinImage(engine, withAuth(spec, auth), call.version);
  yield* mutate(engine, {
    method: 'service.update',
    serviceId: current.id,
    version,
    spec: pinned,
    ...(rollback === 'previous' && { rollback }),
  });
  const response: api.ServiceUpdateResponse = { Warnings };
  return json(response);
}

/** `Networks` of the service can change only together with those of its task template (SwarmKit: UpdateService). */
function checkDeprecatedNetworks({ task: current }: ServiceSpec, { task: wanted }: ServiceSpec): void {
  const isInTemplate = [current, wanted].some(
    ({ networks, unsent }) => networks.length > 0 && !unsent?.includes('networks'),
  );
  if (isInTemplate || equalData(current.networks, wanted.networks)) return;
  throw managerFailure({
    code: 'Unimplemented',
    message: 'networks must be migrated to TaskSpec before being changed',
  });
}

/** The credentials from the service's current or previous spec, for requests that carry none. */
function authFrom({ spec, previousSpec }: Service, from: string): string {
  if (from === '' || from === 'spec') return spec.task.container.registryAuth;
  if (from !== 'previous-spec') throw new RequestFailure(500, 'unsupported registryAuthFrom value');
  if (previousSpec === undefined) throw new RequestFailure(500, 'service does not have a previous spec');
  return previousSpec.task.container.registryAuth;
}

/** Replaces the network names and ID prefixes in a spec with full IDs. */
function* resolveNetworks(engine: Engine, spec: api.ServiceSpec): Fiber<api.ServiceSpec> {
  const own = spec.TaskTemplate.Networks ?? [];
  const wanted = own.length > 0 ? own : (spec.Networks ?? []);
  if (wanted.length === 0) return spec;
  const { network } = yield* queryTables(engine, 'network');
  const Networks = wanted.map((each) => ({ ...each, Target: targetOf(engine, each.Target ?? '', network) }));
  return own.length > 0
    ? { ...spec, TaskTemplate: { ...spec.TaskTemplate, Networks } }
    : { ...spec, Networks };
}

function targetOf(engine: Engine, key: string, networks: readonly Network[]): string {
  const found = networks.find(({ id }) => id === key) ?? networks.find(({ spec }) => spec.name === key);
  if (found !== undefined) return found.id;
  const local = findLocalNetwork(engine, key);
  if (local?.Name === 'none') {
    const reason = 'could not find the corresponding predefined swarm network';
    throw new RequestFailure(404, `${reason}: network ${key} not found`);
  }
  if (local !== undefined) {
    throw new RequestFailure(
      403,
      `The network ${key} cannot be used with services. Only networks scoped to the swarm can be used, such as those created with the overlay driver.`,
    );
  }
  const prefixed = networks.filter(({ id }) => key !== '' && id.startsWith(key));
  const [only, ...others] = prefixed;
  if (others.length > 0) {
    throw invalid(`network ${key} is ambiguous (${prefixed.length} matches found)`);
  }
  // The daemon assigns this error no status, so it becomes 500.
  if (only === undefined) throw new RequestFailure(500, `network ${key} not found`);
  return only.id;
}

function* remove(engine: Engine, { params: [key = ''] }: RouteCall): Fiber<Reply> {
  const { service } = yield* queryTables(engine, 'service');
  yield* mutate(engine, { method: 'service.remove', serviceId: findService(key, service).id });
  return empty();
}
