// Parses saved `docker inspect` output: concatenated arrays, nested arrays, single objects, or only nodes.

import { network } from '../../../simulation/engine/api/network.ts';
import { node } from '../../../simulation/engine/api/node.ts';
import { decode, type Schema } from '../../../simulation/engine/api/schema.ts';
import { service } from '../../../simulation/engine/api/service.ts';
import { task } from '../../../simulation/engine/api/task.ts';
import type * as api from '../../../simulation/engine/api.ts';
import { JsonSyntaxError, type Parsed, parseJsonStream } from '../../../simulation/engine/encoding/parse.ts';
import { decodeBase64 } from '../../../simulation/model/encoding/base64.ts';
import { attempt, ParseFailure } from '../../../simulation/model/failure.ts';
import { ScenarioFailure } from '../../base/failure.ts';
import { bareJson, formatNamedIn } from '../../base/json-text.ts';

export interface InspectOutput {
  readonly nodes: readonly api.Node[];
  readonly services: readonly api.Service[];
  readonly networks: readonly api.Network[];
  readonly tasks: readonly api.Task[];
  /** The text of each config, by name. */
  readonly configs: ReadonlyMap<string, string>;
}

export const howToCollect =
  'on a manager, `docker node inspect $(docker node ls -q) > swarm.json; docker service inspect $(docker service ls -q) >> swarm.json` writes what is needed';

type Fields = ReadonlyMap<string, Parsed>;

/** Whether a string looks like the inspect output of nodes or services. */
export function isInspectOutput(text: string): boolean {
  const start = bareJson(text.slice(0, 4_096));
  if (!/^\s*[[{]/.test(start) || formatNamedIn(text) !== undefined) return false;
  return /"(?:Hostname|TaskTemplate)"\s*:/.test(text);
}

/** @throws ScenarioFailure if the text is truncated or has another format */
export function readInspectOutput(text: string): InspectOutput {
  const objects = [...objectsIn(valuesOf(bareJson(text)))];
  const nodes = objects.filter((each) => has(each, 'Description') && has(each, 'Spec'));
  const services = objects.filter((each) => has(fieldsOf(each, 'Spec'), 'TaskTemplate'));
  const networks = objects.filter((each) => has(each, 'Driver') && has(each, 'Scope') && has(each, 'IPAM'));
  const tasks = objects.filter((each) => has(each, 'ServiceID') && has(each, 'DesiredState'));
  if (nodes.length + services.length === 0) throw new ScenarioFailure(wrongObjectsMessage(objects));
  return {
    configs: new Map(objects.flatMap(configOf)),
    nodes: decodeUnique('node', nodes, node, ({ ID }) => ID),
    services: decodeUnique('service', services, service, ({ ID }) => ID),
    networks: decodeUnique('network', networks, network, ({ Id }) => Id),
    tasks: decodeUnique('task', tasks, task, ({ ID }) => ID),
  };
}

function configOf(fields: Fields): readonly (readonly [name: string, text: string])[] {
  const [name, data] = ['Name', 'Data'].map((key) => fieldsOf(fields, 'Spec')?.get(key));
  if (typeof name !== 'string' || typeof data !== 'string') return [];
  const text = attempt(ParseFailure, () => decodeBase64(data));
  if (text === undefined)
    throw new ScenarioFailure(`the data of the config ${name} is damaged: save it again`);
  return [[name, text]];
}

/** A file that was appended to twice contains duplicates. The last one wins. */
function decodeUnique<T>(
  what: string,
  objects: readonly Fields[],
  schema: Schema<T>,
  idOf: (each: T) => string,
): readonly T[] {
  const found = objects.map((each) => decodeObject(what, each, schema));
  return [...new Map(found.map((each) => [idOf(each), each])).values()];
}

function valuesOf(text: string): readonly Parsed[] {
  const begin = text.trimStart();
  if (begin === '') throw new ScenarioFailure(`the file is empty: ${howToCollect}`);
  if (!/^[[{]/.test(begin)) throw new ScenarioFailure(notJsonMessage(begin));
  try {
    return parseJsonStream(text);
  } catch (error) {
    if (!(error instanceof JsonSyntaxError)) throw error;
    const line = text.slice(0, error.at).split('\n').length;
    const rest = text.slice(error.at).trimStart();
    if (rest === '')
      throw new ScenarioFailure(`the file is cut short: it ends at line ${line} in the middle of an object`);
    throw new ScenarioFailure(
      `line ${line} is not valid JSON: ${JSON.stringify(rest.split('\n', 1)[0]?.trim().slice(0, 60))}${hint(rest)}`,
    );
  }
}

/** Docker's standard error may have been redirected into the file too. */
function hint(rest: string): string {
  return /^(?:Error|error|"docker|docker:|WARNING|Usage)/.test(rest)
    ? '; this is an error message from docker: remove it'
    : '';
}

function notJsonMessage(text: string): string {
  const line = text.split('\n', 1)[0]?.trim().slice(0, 80) ?? '';
  if (/^ID\s+(?:HOSTNAME|NAME)\b/.test(line))
    return `this is a list without details, as \`docker node ls\` prints it: ${howToCollect}`;
  if (/^ID:\s/.test(line)) return 'this was printed with --pretty: leave that out';
  if (/^(?:Error response|error during|Cannot connect|"docker)/i.test(line))
    return `docker reported an error: ${line}`;
  return `this is not the inspect output of nodes or services: ${howToCollect}`;
}

function wrongObjectsMessage(objects: readonly Fields[]): string {
  const [first] = objects;
  if (first === undefined) return `there is no node and no service in it: ${howToCollect}`;
  if (has(first, 'swarmlab')) {
    return `this is a ${String(first.get('swarmlab'))} of swarmlab, not the inspect output of nodes or services`;
  }
  if (has(first, 'Hostname') || has(first, 'Replicas'))
    return `this is a list without details, as \`docker node ls\` prints it: ${howToCollect}`;
  return `the file contains other objects, but no node or service: ${howToCollect}`;
}

/** Flattens nested arrays, and objects whose values are all arrays, such as `{ "nodes": [...] }`. */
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

function decodeObject<T>(what: string, fields: Fields, schema: Schema<T>): T {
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
