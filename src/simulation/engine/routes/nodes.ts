// The routes that inspect, list, update and remove nodes.

import type { Node } from '../../model/objects.ts';
import { issuerOf } from '../../model/root-ca.ts';
import { node, nodeSpec } from '../api/node.ts';
import type * as api from '../api.ts';
import { readBody } from '../encoding/body.ts';
import {
  checkFilterKeys,
  type Filters,
  matchesLabels,
  matchesPrefix,
  parseFilters,
  valuesFor,
} from '../encoding/filters.ts';
import { encodeAs } from '../encoding/json.ts';
import { cachedJson } from '../encoding/json-cache.ts';
import { boolParameter, parseVersion } from '../encoding/query.ts';
import { RequestFailure } from '../failure.ts';
import type { Fiber } from '../fiber.ts';
import { find } from '../lookup.ts';
import { type Engine, mutate, queryTables, requireManager, type Tables } from '../node.ts';
import { empty, encodedJson, jsonList, type Reply, type Route, type RouteCall } from '../route.ts';
import { fromNodeSpec, toNode } from '../wire/node.ts';
import { toTlsInfo } from '../wire/tls.ts';

export const nodeRoutes: readonly Route[] = [
  { method: 'GET', path: '/nodes', handle: list },
  { method: 'GET', path: '/nodes/{}', handle: inspect },
  { method: 'POST', path: '/nodes/{}/update', handle: update },
  { method: 'DELETE', path: '/nodes/{}', handle: remove },
];

/** Finds a node by ID or registered hostname. The name in its spec is ignored. */
export function findNode(key: string, nodes: readonly Node[]): Node {
  return find('node', key, nodes, ({ description }) => description?.hostname);
}

/** Returns an encoder of nodes. The TLS info of each issuer is computed at most once. */
function nodeEncoder(engine: Engine, { cluster: [cluster], managers }: Tables): (record: Node) => string {
  const rootCa = cluster?.rootCaDigest ?? '';
  const { view } = engine;
  const views = new Map(managers);
  const tlsInfos = new Map<string, api.TlsInfo>();
  const tlsInfoOf = (record: Node): api.TlsInfo => {
    if (cluster === undefined) return {};
    const issuer = issuerOf(record, cluster);
    const info = tlsInfos.get(issuer) ?? toTlsInfo(cluster, issuer);
    tlsInfos.set(issuer, info);
    return info;
  };
  return (record) => {
    const manager = views.get(record.id);
    return cachedJson(record, [view.calendar, rootCa, manager && JSON.stringify(manager)], () =>
      encodeAs(node, toNode(record, manager, tlsInfoOf(record), view)),
    );
  };
}

function* list(engine: Engine, { query }: RouteCall): Fiber<Reply> {
  const filters = parseFilters(query);
  requireManager(engine);
  checkFilterKeys(filters, ['name', 'id', 'label', 'role', 'membership', 'node.label']);
  const roles = wordsFor(filters, 'role', ['worker', 'manager']);
  const memberships = wordsFor(filters, 'membership', ['accepted', 'pending']);
  const tables = yield* queryTables(engine, 'node', 'cluster');
  const found = tables.node.filter(
    (node) =>
      matches(node, filters) &&
      (roles.length === 0 || roles.includes(node.role)) &&
      (memberships.length === 0 || memberships.includes(node.spec.membership ?? 'accepted')),
  );
  return jsonList(found.map(nodeEncoder(engine, tables)));
}

function matches({ id, spec, description }: Node, filters: Filters): boolean {
  return (
    matchesPrefix(filters, 'name', description?.hostname ?? '') &&
    matchesPrefix(filters, 'id', id) &&
    matchesLabels(filters, 'label', description?.engineLabels ?? []) &&
    matchesLabels(filters, 'node.label', spec.labels)
  );
}

/** The values of a filter that takes only certain words, in lower case. Empty values are ignored. */
function wordsFor(filters: Filters, key: string, allowed: readonly string[]): readonly string[] {
  const words = valuesFor(filters, key).filter((word) => word !== '');
  const unknown = words.find((word) => !allowed.includes(word.toLowerCase()));
  if (unknown !== undefined) throw new RequestFailure(500, `Invalid ${key} filter: '${unknown}'`);
  return words.map((word) => word.toLowerCase());
}

function* inspect(engine: Engine, { params: [key = ''] }: RouteCall): Fiber<Reply> {
  const tables = yield* queryTables(engine, 'node', 'cluster');
  return encodedJson(nodeEncoder(engine, tables)(findNode(key, tables.node)));
}

function* update(engine: Engine, { request, query, params: [key = ''] }: RouteCall): Fiber<Reply> {
  const body = readBody(request, nodeSpec);
  const version = parseVersion(query, 'node');
  requireManager(engine);
  const spec = fromNodeSpec(body);
  const { node } = yield* queryTables(engine, 'node');
  yield* mutate(engine, { method: 'node.update', nodeId: findNode(key, node).id, version, spec });
  return empty();
}

function* remove(engine: Engine, { query, params: [key = ''] }: RouteCall): Fiber<Reply> {
  const { node } = yield* queryTables(engine, 'node');
  const force = boolParameter(query, 'force');
  yield* mutate(engine, { method: 'node.remove', nodeId: findNode(key, node).id, force });
  return empty();
}
