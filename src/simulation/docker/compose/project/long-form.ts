// Rewrites a service, network, volume, secret or config in the long syntax of `docker compose`. It uses the field
// tables of `docker stack` (../shape.ts), but keeps the keys that those tables lack, and expands a few fields
// differently.

import { formatNanoseconds, parseNanoseconds } from '../../../model/duration.ts';
import { parseBytes } from '../../../model/encoding/size.ts';
import { absolute } from '../../../text/path.ts';
import { CommandFailure } from '../../failure.ts';
import { type Problem, readBoolean, readFloat, readInteger } from '../cast.ts';
import { expand } from '../expand.ts';
import { parsePorts } from '../ports.ts';
import { mappingAt, stringAt } from '../read.ts';
import { type Expansion, type FieldType, type Shape, serviceShape } from '../shape.ts';
import {
  isMapping,
  isNumber,
  isSequence,
  type Mapping,
  printValue,
  type Sequence,
  type Value,
} from '../value.ts';

/** The folders against which relative paths and `~` are resolved. */
export interface Folders {
  readonly project: string;
  readonly home: string;
}

type Rewrite = (value: Value, folders: Folders) => Value;

/** Converts a size such as `1g` to bytes. -1 means no limit, and is kept. */
const size: Rewrite = (value) => (printValue(value) === '-1' ? '-1' : String(parseBytes(printValue(value))));

/** The fields of a service that Compose expands in its own way. */
const ownFields: ReadonlyMap<string, Rewrite> = new Map<string, Rewrite>([
  ['configs', (value) => itemsOf(expanded('files', value)).map(fileReference)],
  ['secrets', (value) => itemsOf(expanded('files', value)).map(fileReference).map(withSecretTarget)],
  ['depends_on', dependencies],
  ['env_file', (value, folders) => itemsOf(value).map((item) => envFile(item, folders))],
  [
    'extra_hosts',
    (value) => itemsOf(expanded('hosts', value)).map((line) => printValue(line).replace(':', '=')),
  ],
  ['mem_limit', size],
  ['mem_reservation', size],
  ['memswap_limit', size],
  ['shm_size', size],
  ['ports', (value) => itemsOf(value).flatMap(ports)],
  ['ulimits', (value) => value],
  ['volumes', (value, folders) => itemsOf(value).map((item) => mount(item, folders))],
]);

/** @throws CommandFailure, ParseFailure */
export function longForm(shape: Shape, source: Value, folders: Folders): Mapping {
  const result = new Map<string, Value>();
  for (const [key, value] of entriesOf(source)) {
    if (value !== null) result.set(key, fieldValue(shape, key, value, folders));
  }
  return result;
}

function fieldValue(shape: Shape, key: string, value: Value, folders: Folders): Value {
  const own = shape === serviceShape ? ownFields.get(key) : undefined;
  if (own !== undefined) return own(value, folders);
  if (key === 'cpus') return cast(value, readFloat);
  if (key === 'external') return cast(value, readBoolean);
  if (key === 'file' || key === 'context') return resolvePath(printValue(value), folders);
  const field = shape.find((each) => each.key === key);
  if (field === undefined) return value;
  return typedValue(field.fieldType, field.expand ? expanded(field.expand, value) : value, folders);
}

function typedValue(type: FieldType, value: Value, folders: Folders): Value {
  if (value === null) return null;
  switch (type.kind) {
    case 'text':
      return printValue(value);
    case 'boolean':
      return cast(value, readBoolean);
    case 'float':
      return cast(value, readFloat);
    case 'duration':
      return formatNanoseconds(parseNanoseconds(printValue(value)));
    case 'size':
      return size(value, folders);
    case 'list':
      return itemsOf(value).map((item) => typedValue(type.items, item, folders));
    case 'map':
      return new Map(
        [...entriesOf(value)].map(([key, item]) => [key, typedValue(type.values, item, folders)]),
      );
    case 'part':
      return longForm(type.shape, value, folders);
    default:
      return cast(value, readInteger);
  }
}

function cast(value: Value, read: (text: string) => Exclude<Value, null> | Problem): Value {
  if (typeof value !== 'string') return value;
  const result = read(value);
  if (typeof result === 'object' && 'problem' in result)
    throw new CommandFailure(`failed to cast to expected type: ${result.problem}`);
  return result;
}

function expanded(expansion: Expansion, value: Value): Value {
  // Discard warnings. The only one says that a swarm ignores a port's IP address, which does not apply to Compose.
  const result = expand(expansion, value, () => {});
  if ('problem' in result) throw new CommandFailure(result.problem);
  return result.value;
}

function itemsOf(value: Value): Sequence {
  return isSequence(value) ? value : [value];
}

/** @throws CommandFailure unless the value is a mapping, or absent */
export function entriesOf(value: Value | undefined): Mapping {
  if (value === null || value === undefined) return new Map();
  if (!isMapping(value)) throw new CommandFailure('must be a mapping');
  return value;
}

export function withDefaults(
  mapping: Mapping,
  defaults: Readonly<Record<string, Value>>,
): Map<string, Value> {
  return new Map([...Object.entries(defaults), ...mapping]);
}

function resolvePath(path: string, { project, home }: Folders): string {
  const isComplete = /^(\/|\w+:\/\/|git@)/.test(path);
  return isComplete
    ? path
    : absolute(
        path.replace(/^~/, () => home),
        project,
      );
}

function fileReference(item: Value): Mapping {
  const reference = new Map(entriesOf(item));
  const mode = reference.get('mode');
  return isNumber(mode) ? reference.set('mode', `0${Number(printValue(mode)).toString(8)}`) : reference;
}

function withSecretTarget(secret: Mapping): Mapping {
  return withDefaults(secret, { target: `/run/secrets/${stringAt(secret, 'source')}` });
}

function dependencies(value: Value): Mapping {
  const given = isSequence(value)
    ? value.map((name) => [printValue(name), null] as const)
    : [...entriesOf(value)];
  return new Map(
    given.map(([name, options]) => [
      name,
      withDefaults(entriesOf(options), { condition: 'service_started', required: true }),
    ]),
  );
}

function envFile(item: Value, folders: Folders): Mapping {
  const file = withDefaults(isMapping(item) ? item : new Map([['path', item]]), { required: true });
  return file.set('path', resolvePath(stringAt(file, 'path'), folders));
}

/** Expands one item of `ports` to long syntax. A port range gives one mapping for each port. */
function ports(item: Value): readonly Mapping[] {
  const address = isMapping(item) ? '' : parsePorts(printValue(item)).address;
  return itemsOf(expanded('ports', [item])).map((each) => {
    const port = withDefaults(entriesOf(each), { mode: 'ingress', protocol: 'tcp', host_ip: address });
    const published = printValue(port.get('published') ?? '');
    port.set('published', published === '0' ? '' : published);
    return port.set('target', cast(port.get('target') ?? null, readInteger));
  });
}

function mount(item: Value, folders: Folders): Mapping {
  const result = new Map(entriesOf(itemsOf(expanded('volumes', [item]))[0]));
  const type = stringAt(result, 'type');
  if (type === 'bind') result.set('source', resolvePath(stringAt(result, 'source'), folders));
  if (typeof item !== 'string') return result;
  const [, selinux] = /:.*[:,]([zZ])(?:,|$)/.exec(item) ?? [];
  result.set('target', stringAt(result, 'target').replace(/(?<=.)\/$/, ''));
  if (selinux !== undefined) result.set('bind', withDefaults(entriesOf(result.get('bind')), { selinux }));
  return result.set(type, mappingAt(result, type) ?? new Map());
}
