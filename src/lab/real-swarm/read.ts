// What docker prints of a real swarm, as people save it: lists one after the other, lists in a list, single objects, nodes alone.

import { ScenarioFailure } from '../../base/failure.ts';
import { network } from '../../engine/api/network.ts';
import { node } from '../../engine/api/node.ts';
import { decode, type Schema } from '../../engine/api/schema.ts';
import { service } from '../../engine/api/service.ts';
import type * as api from '../../engine/api.ts';
import { JsonSyntaxError, type Parsed, parseJsonStream } from '../../engine/parse.ts';
import { ParseFailure } from '../../model/failure.ts';

export interface Inspected {
  readonly nodes: readonly api.Node[];
  readonly services: readonly api.Service[];
  readonly networks: readonly api.Network[];
}

export const howToCollect =
  'on a manager, `docker node inspect $(docker node ls -q) > swarm.json; docker service inspect $(docker service ls -q) >> swarm.json` writes what is needed';

type Fields = ReadonlyMap<string, Parsed>;

/** Whether a text is likely to be what docker prints of nodes or services. */
export function isInspected(text: string): boolean {
  if (!/^\s*[[{]/.test(text) || /^\s*\{[^{}[\]]*"swarmlab"/.test(text)) return false;
  return /"(?:Hostname|TaskTemplate)"\s*:/.test(text);
}

/** @throws ScenarioFailure in one sentence for a text that is cut short, or something else */
export function readInspected(text: string): Inspected {
  const objects = [...objectsIn(valuesOf(text))];
  const nodes = objects.filter((each) => has(each, 'Description') && has(each, 'Spec'));
  const services = objects.filter((each) => has(fieldsOf(each, 'Spec'), 'TaskTemplate'));
  const networks = objects.filter((each) => has(each, 'Driver') && has(each, 'Scope') && has(each, 'IPAM'));
  if (nodes.length + services.length === 0) throw new ScenarioFailure(otherKind(objects));
  return {
    nodes: once(
      nodes.map((each) => typed('node', each, node)),
      ({ ID }) => ID,
    ),
    services: once(
      services.map((each) => typed('service', each, service)),
      ({ ID }) => ID,
    ),
    networks: once(
      networks.map((each) => typed('network', each, network)),
      ({ Id }) => Id,
    ),
  };
}

/** A file that was added to twice has the same things twice: what came last counts. */
function once<T>(found: readonly T[], idOf: (each: T) => string): readonly T[] {
  return [...new Map(found.map((each) => [idOf(each), each])).values()];
}

function valuesOf(text: string): readonly Parsed[] {
  const begin = text.trimStart();
  if (begin === '') throw new ScenarioFailure(`the file is empty: ${howToCollect}`);
  if (!/^[[{]/.test(begin)) throw new ScenarioFailure(otherText(begin));
  try {
    return parseJsonStream(text);
  } catch (error) {
    if (!(error instanceof JsonSyntaxError)) throw error;
    const line = text.slice(0, error.at).split('\n').length;
    const rest = text.slice(error.at).trimStart();
    if (rest === '')
      throw new ScenarioFailure(`the file is cut short: it ends at line ${line} in the middle of an object`);
    throw new ScenarioFailure(
      `line ${line} is no JSON: ${JSON.stringify(rest.split('\n', 1)[0]?.trim().slice(0, 60))}${hint(rest)}`,
    );
  }
}

/** Docker complains on the standard error, which may have come into the file too. */
function hint(rest: string): string {
  return /^(?:Error|error|"docker|docker:|WARNING|Usage)/.test(rest)
    ? '; it was printed by docker as a complaint: take it out'
    : '';
}

function otherText(text: string): string {
  const line = text.split('\n', 1)[0]?.trim().slice(0, 80) ?? '';
  if (/^ID\s+(?:HOSTNAME|NAME)\b/.test(line))
    return `this is a list without details, as \`docker node ls\` prints it: ${howToCollect}`;
  if (/^ID:\s/.test(line)) return 'this was printed with --pretty: leave that out';
  if (/^(?:Error response|error during|Cannot connect|"docker)/i.test(line))
    return `docker could not tell: ${line}`;
  return `this is not what docker prints of nodes and services: ${howToCollect}`;
}

function otherKind(objects: readonly Fields[]): string {
  const [first] = objects;
  if (first === undefined) return `there is no node and no service in it: ${howToCollect}`;
  if (has(first, 'swarmlab')) {
    return `this is a ${String(first.get('swarmlab'))} of swarmlab, and not what docker prints of nodes and services`;
  }
  if (has(first, 'Hostname') || has(first, 'Replicas'))
    return `this is a list without details, as \`docker node ls\` prints it: ${howToCollect}`;
  return `there is no node and no service in it, but other things: ${howToCollect}`;
}

/** Lists may lie in lists, and in objects under names that people chose. */
function* objectsIn(values: readonly Parsed[]): Generator<Fields> {
  for (const value of values) {
    if (isList(value)) yield* objectsIn(value);
    else if (value instanceof Map) {
      const members = [...value.values()];
      if (members.length > 0 && members.every(isList)) yield* objectsIn(members);
      else yield value;
    }
  }
}

function isList(value: Parsed): value is readonly Parsed[] {
  return Array.isArray(value);
}

function has(fields: Fields | undefined, key: string): boolean {
  return fields?.has(key) ?? false;
}

function fieldsOf(fields: Fields, key: string): Fields | undefined {
  const value = fields.get(key);
  return value instanceof Map ? value : undefined;
}

function typed<T>(what: string, fields: Fields, schema: Schema<T>): T {
  try {
    return decode(fields, schema);
  } catch (error) {
    if (!(error instanceof ParseFailure)) throw error;
    const id = fields.get('ID') ?? fields.get('Id');
    throw new ScenarioFailure(
      `the ${what} ${typeof id === 'string' ? id : 'without an ID'} is damaged: ${error.message}`,
    );
  }
}
