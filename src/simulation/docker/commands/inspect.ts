// docker inspect

import { container } from '../../engine/api/container.ts';
import { config, secret } from '../../engine/api/file.ts';
import { imageDetails } from '../../engine/api/image.ts';
import { network } from '../../engine/api/network.ts';
import { node } from '../../engine/api/node.ts';
import type { Schema } from '../../engine/api/schema.ts';
import { service } from '../../engine/api/service.ts';
import { task } from '../../engine/api/task.ts';
import { typeAsOf } from '../../engine/api/versions.ts';
import { volume } from '../../engine/api/volume.ts';
import type { Info } from '../../engine/api.ts';
import { attemptFiber, type Fiber } from '../../engine/fiber.ts';
import { fromJson } from '../../model/template/value.ts';
import { type ApiClient, fetchJson, fetchText, parseResponse, type Query } from '../client.ts';
import { atLeast, type Command, type Invocation } from '../command-line/command.ts';
import { inspectFormatFlag } from '../command-line/common-flags.ts';
import { bool, string } from '../command-line/flag.ts';
import { CommandFailure, NotFoundError } from '../failure.ts';
import { badTemplateExitCode, type InspectResult, inspectAll } from '../output/inspect.ts';
import { typed } from '../template/typed.ts';

export const inspect: Command = {
  name: 'inspect',
  usage: '[OPTIONS] NAME|ID [NAME|ID...]',
  short: 'Return low-level information on Docker objects',
  arity: atLeast(1),
  flags: [
    inspectFormatFlag,
    {
      name: 'size',
      shorthand: 's',
      kind: bool,
      usage: 'Display total file sizes if the type is container',
    },
    { name: 'type', kind: string, usage: 'Only inspect objects of the given type' },
  ],
  run,
};

/** An object type that a reference may resolve to. */
interface ObjectKind {
  readonly name: string;
  readonly path: (reference: string) => string;
  readonly query?: Query;
  /** Undefined for types whose JSON is used untyped. */
  readonly schema?: Schema<unknown>;
  /** Looked up only on managers, unless `--type` selects it. */
  readonly managerOnly?: true;
}

/** In docker's lookup order. */
const kinds: readonly ObjectKind[] = [
  { name: 'container', path: (reference) => `/containers/${reference}/json`, schema: container },
  { name: 'image', path: (reference) => `/images/${reference}/json`, schema: imageDetails },
  { name: 'network', path: (reference) => `/networks/${reference}`, schema: network },
  { name: 'volume', path: (reference) => `/volumes/${reference}`, schema: volume },
  {
    name: 'service',
    path: (reference) => `/services/${reference}`,
    query: { insertDefaults: 'true' },
    schema: service,
    managerOnly: true,
  },
  { name: 'task', path: (reference) => `/tasks/${reference}`, schema: task, managerOnly: true },
  { name: 'node', path: (reference) => `/nodes/${reference}`, schema: node, managerOnly: true },
  { name: 'plugin', path: (reference) => `/plugins/${reference}/json` },
  { name: 'secret', path: (reference) => `/secrets/${reference}`, schema: secret, managerOnly: true },
  { name: 'config', path: (reference) => `/configs/${reference}`, schema: config, managerOnly: true },
];

function* run({ args, flags, client, host }: Invocation): Fiber<number> {
  const type = flags.text('type');
  if (flags.changed('type') && !kinds.some(({ name }) => name === type)) {
    const names = kinds.map(({ name }) => JSON.stringify(name)).sort((a, b) => (a < b ? -1 : 1));
    const reason = type === '' ? 'type is empty' : `unknown type: ${JSON.stringify(type)}`;
    throw new CommandFailure(`${reason}: must be one of ${names.join(', ')}`);
  }
  const candidates = type === '' ? kinds : kinds.filter(({ name }) => name === type);
  const size = flags.on('size') ? '1' : undefined;
  function* find(reference: string): Fiber<InspectResult> {
    let isManager: boolean | undefined;
    for (const kind of candidates) {
      if (kind.managerOnly && type === '') {
        isManager ??= yield* controlsSwarm(client);
        if (!isManager) continue;
      }
      const query = kind.name === 'container' ? { size } : kind.query;
      const found = yield* fetchKind(client, kind, reference, query, type !== '');
      if (found === undefined) continue;
      if (size !== undefined && kind.name !== 'container') {
        host.err(`WARNING: --size ignored for ${kind.name}\n`);
      }
      return found;
    }
    throw new CommandFailure(`Error: No such ${type === '' ? 'object' : type}: ${reference}`);
  }
  return yield* inspectAll(args, flags.text('format'), host, find, badTemplateExitCode);
}

/** @param isOnlyKind no other type will be tried, so a 404 is an error */
function* fetchKind(
  client: ApiClient,
  { path, schema }: ObjectKind,
  reference: string,
  query: Query | undefined,
  isOnlyKind: boolean,
): Fiber<InspectResult | undefined> {
  const request = fetchText(client, path(reference), query);
  const raw = isOnlyKind ? yield* request : yield* attemptFiber(NotFoundError, request);
  if (raw === undefined) return undefined;
  const json = parseResponse<unknown>(raw);
  return {
    value: schema === undefined ? fromJson(json) : typed(typeAsOf(schema, client.release.api.newest), json),
    raw,
  };
}

function* controlsSwarm(client: ApiClient): Fiber<boolean> {
  return (yield* fetchJson<Info>(client, '/info')).Swarm.ControlAvailable;
}
