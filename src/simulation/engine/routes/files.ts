// The routes for configs and secrets. They share handlers; `FileKind` holds the differences.

import { isOlder } from '../../model/engine-versions.ts';
import type { Config, Secret } from '../../model/objects.ts';
import type { FileSpec } from '../../model/spec.ts';
import { configSpec, config as configType, secretSpec, secret as secretType } from '../api/file.ts';
import { type Schema, slice } from '../api/schema.ts';
import type * as api from '../api.ts';
import { readBody } from '../encoding/body.ts';
import {
  checkFilterKeys,
  matchesExactly,
  matchesLabels,
  matchesPrefix,
  parseFilters,
} from '../encoding/filters.ts';
import { parseVersion } from '../encoding/query.ts';
import { invalid } from '../failure.ts';
import type { Fiber } from '../fiber.ts';
import { caseInsensitive, find } from '../lookup.ts';
import { type Engine, mutate, queryTables, requireManager } from '../node.ts';
import { empty, json, type Reply, type Route, type RouteCall, typedJson } from '../route.ts';
import type { View } from '../view.ts';
import { fromFileSpec, toConfig, toSecret } from '../wire/file.ts';

type Change = Parameters<typeof mutate>[1];

interface FileKind<T> {
  readonly kind: 'config' | 'secret';
  readonly filters: readonly string[];
  readonly type: Schema<T>;
  readonly spec: Schema<api.SecretSpec>;
  readonly toApi: (file: Config | Secret, view: View) => T;
  readonly create: (spec: FileSpec) => Change;
  readonly update: (id: string, version: number, spec: FileSpec) => Change;
  readonly remove: (id: string) => Change;
}

export const fileRoutes: readonly Route[] = [
  ...routesOf({
    kind: 'config',
    filters: ['name', 'id', 'label'],
    type: configType,
    spec: configSpec,
    toApi: toConfig,
    create: (spec) => ({ method: 'config.create', spec }),
    update: (configId, version, spec) => ({ method: 'config.update', configId, version, spec }),
    remove: (configId) => ({ method: 'config.remove', configId }),
  }),
  ...routesOf({
    kind: 'secret',
    filters: ['names', 'name', 'id', 'label'],
    type: secretType,
    spec: secretSpec,
    toApi: toSecret,
    create: (spec) => ({ method: 'secret.create', spec }),
    update: (secretId, version, spec) => ({ method: 'secret.update', secretId, version, spec }),
    remove: (secretId) => ({ method: 'secret.remove', secretId }),
  }),
];

function routesOf<T>(fileKind: FileKind<T>): readonly Route[] {
  const { kind } = fileKind;
  function* filesOf(engine: Engine): Fiber<readonly (Config | Secret)[]> {
    return (yield* queryTables(engine, kind))[kind];
  }
  function* findFile(engine: Engine, { params: [key = ''] }: RouteCall): Fiber<Config | Secret> {
    return find(kind, key, yield* filesOf(engine), ({ spec }) => spec.name, caseInsensitive);
  }

  function* list(engine: Engine, { query }: RouteCall): Fiber<Reply> {
    const filters = parseFilters(query);
    checkFilterKeys(filters, fileKind.filters);
    const found = (yield* filesOf(engine)).filter(
      ({ id, spec }) =>
        matchesExactly(filters, 'names', spec.name) &&
        matchesPrefix(filters, 'name', spec.name) &&
        matchesPrefix(filters, 'id', id) &&
        matchesLabels(filters, 'label', spec.labels),
    );
    return typedJson(
      slice(fileKind.type),
      found.map((file) => fileKind.toApi(file, engine.view)),
    );
  }

  function* create(engine: Engine, { request, version }: RouteCall): Fiber<Reply> {
    const body = readBody(request, fileKind.spec);
    if (body.Templating !== undefined && isOlder(version, '1.37')) {
      const reason = `templating is not supported on the specified API version: ${version}`;
      throw invalid(`${kind} ${reason}`);
    }
    const response: api.IdResponse = { ID: yield* mutate(engine, fileKind.create(fromFileSpec(body))) };
    return json(response, 201);
  }

  function* inspect(engine: Engine, call: RouteCall): Fiber<Reply> {
    return typedJson(fileKind.type, fileKind.toApi(yield* findFile(engine, call), engine.view));
  }

  function* update(engine: Engine, call: RouteCall): Fiber<Reply> {
    const spec = fromFileSpec(readBody(call.request, fileKind.spec));
    const version = parseVersion(call.query, kind);
    requireManager(engine);
    const { id } = yield* findFile(engine, call);
    yield* mutate(engine, fileKind.update(id, version, spec));
    return empty();
  }

  function* remove(engine: Engine, call: RouteCall): Fiber<Reply> {
    const { id } = yield* findFile(engine, call);
    yield* mutate(engine, fileKind.remove(id));
    return empty(204);
  }

  return [
    { method: 'GET', path: `/${kind}s`, handle: list },
    { method: 'POST', path: `/${kind}s/create`, handle: create },
    { method: 'GET', path: `/${kind}s/{}`, handle: inspect },
    { method: 'POST', path: `/${kind}s/{}/update`, handle: update },
    { method: 'DELETE', path: `/${kind}s/{}`, handle: remove },
  ];
}
