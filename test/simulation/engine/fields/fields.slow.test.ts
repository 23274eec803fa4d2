// Nothing in a request is silently ignored. The schemas say which fields exist, and each needs a sample in one of this
// folder's tables. The page of differences lists those that have no effect.

import { describe, expect, test } from 'vitest';
import type { Schema } from '../../../../src/simulation/engine/api/schema.ts';
import { notSimulated } from '../../../../src/simulation/engine/routes/not-simulated.ts';
import { routes } from '../../../../src/simulation/engine/routes.ts';
import { statusAndMessage } from '../drive.ts';
import { containerTables } from './containers.ts';
import { parameterTables } from './parameters.ts';
import { documentedRows, type FieldTable, freshBench, type Json } from './samples.ts';
import { swarmTables } from './swarm.ts';

const tables = [...containerTables, ...swarmTables, ...parameterTables];

/** The paths of the innermost fields of a type; with `value`, only those that it sets. */
function fieldsOf({ structure }: Schema<unknown>, value?: Json, path = ''): readonly string[] {
  if ('element' in structure) {
    const items = value === undefined || structure.kind === 'pointer' ? [value] : Object.values(value);
    return items.flatMap((item) => fieldsOf(structure.element, item, path));
  }
  if (structure.kind !== 'struct' || structure.members().length === 0) return [path];
  return structure
    .members()
    .filter(({ json }) => value === undefined || value[json] !== undefined)
    .flatMap(({ json, schema }) => fieldsOf(schema, value?.[json], path === '' ? json : `${path}.${json}`));
}

function fieldsIn({ type }: FieldTable, ...samples: (readonly object[] | undefined)[]): ReadonlySet<string> {
  return new Set(samples.flatMap((list = []) => list.flatMap((sample) => fieldsOf(type, sample))));
}

function merge(base: Json, sample: Json): Json {
  if (typeof base !== 'object' || Array.isArray(base)) return sample;
  return {
    ...base,
    ...Object.fromEntries(Object.keys(sample).map((key) => [key, merge(base[key], sample[key])])),
  };
}

function send({ base, send, read }: FieldTable, sample: object) {
  const bench = freshBench();
  const response = send(bench, merge(base, sample));
  return { response, read: () => read(bench, response) };
}

describe.each(tables)('$route ($title)', (table) => {
  const {
    base,
    effective = [],
    stored = [],
    observed = [],
    ignored = [],
    discarded = [],
    refused = [],
    rejected = [],
  } = table;

  test('every field has a sample', () => {
    const sent = fieldsIn(
      table,
      [base],
      effective,
      stored,
      observed,
      ignored,
      discarded,
      refused,
      rejected.map(([sample]) => sample),
    );
    // ../releases.test.ts has the fields of later engines.
    const later = ['TaskTemplate.Resources.SwapBytes', 'TaskTemplate.Resources.MemorySwappiness'];
    expect(fieldsOf(table.type).filter((field) => !sent.has(field) && !later.includes(field))).toEqual([]);
  });

  test('every sample has its outcome', () => {
    const check = (sample: object, actual: unknown) => expect.soft(actual, JSON.stringify(sample));
    const plain = send(table, {}).read();
    for (const sample of [...effective, ...stored]) {
      const { response, read } = send(table, sample);
      check(sample, response.status < 400 ? read() : response.text).toMatchObject(sample);
    }
    for (const sample of observed) check(sample, send(table, sample).read()).not.toEqual(plain);
    for (const sample of [...ignored, ...discarded]) {
      const { response, read } = send(table, sample);
      check(sample, read()).toEqual(plain);
      if (!parameterTables.includes(table)) check(sample, response.status).toBeLessThan(400);
    }
    for (const sample of refused)
      check(sample, statusAndMessage(send(table, sample).response)).toEqual([
        501,
        expect.stringContaining('not simulated'),
      ]);
    for (const [sample, message] of rejected)
      check(sample, statusAndMessage(send(table, sample).response)[1]).toContain(message);
  });
});

test('every route that takes fields or parameters has a table', () => {
  const listed = new Set(tables.map(({ route }) => route));
  const existing = routes.map(({ method, path }) => `${method} ${path}`);
  const refused = new Set(notSimulated.map(({ method, path }) => `${method} ${path}`));
  expect([...listed].filter((route) => !existing.includes(route))).toEqual([]);
  expect(existing.filter((route) => !listed.has(route) && !refused.has(route))).toEqual([
    ...['HEAD /_ping', 'GET /_ping', 'GET /version', 'GET /info', 'GET /swarm', 'GET /swarm/unlockkey'],
    // Its one field is the key.
    'POST /swarm/unlock',
    ...['GET /nodes/{}', 'DELETE /services/{}', 'GET /tasks/{}', 'GET /configs/{}', 'DELETE /configs/{}'],
    ...[
      'GET /secrets/{}',
      'DELETE /secrets/{}',
      'GET /networks/',
      'DELETE /networks/{*}',
      'GET /volumes/{*}',
    ],
    'GET /distribution/{*}/json',
    // Refused, unless it comes from our own docker command.
    'POST /build',
    ...['POST /containers/{}/pause', 'POST /containers/{}/unpause', 'GET /exec/{}/json'],
  ]);
});

/** Replaces the fields of a struct by its own name, if they are all among `fields`. */
function shorten(fields: readonly string[], all: readonly string[]): readonly string[] {
  const shortest = (field: string): string =>
    field
      .split('.')
      .map((_, index, parts) => parts.slice(0, index + 1).join('.'))
      .find((path) => all.every((other) => !`${other}.`.startsWith(`${path}.`) || fields.includes(other))) ??
    field;
  return [...new Set(fields.map(shortest))];
}

/** One row for each struct that has such fields. */
function rowsOf(table: FieldTable, outcome: 'stored' | 'ignored'): readonly string[] {
  const effective = fieldsIn(table, [table.base], table.effective, table.observed);
  const sampled = fieldsIn(table, table[outcome]);
  const all = fieldsOf(table.type);
  const paths = shorten(
    all.filter((field) => sampled.has(field) && !effective.has(field)),
    all,
  );
  const groups = new Map<string, string[]>();
  for (const path of paths) {
    const [, struct = '', name = path] =
      /^(HostConfig|TaskTemplate\.ContainerSpec|NetworkingConfig\.EndpointsConfig)\.(.*)$/.exec(path) ?? [];
    groups.set(struct, [...(groups.get(struct) ?? []), `\`${name}\``]);
  }
  return [...groups].map(
    ([struct, names]) =>
      `| ${table.title}${struct && `, \`${struct.replace(/.*\./, '')}\``} | ${names.join(', ')} |`,
  );
}

test.each([
  ['stored', '| Request | Stored and returned, without effect |'],
  ['ignored', '| Request | Accepted, with nothing to act on |'],
] as const)('the page of differences lists the fields that are %s', (outcome, head) => {
  expect(documentedRows(head)).toEqual(tables.flatMap((table) => rowsOf(table, outcome)));
});
