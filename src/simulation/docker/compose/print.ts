// Prints a config as `docker stack config` does: an equivalent compose file in long syntax.

import { formatNanoseconds } from '../../model/duration.ts';
import { type Config, extensionsOf, type Section } from './config.ts';
import {
  type Field,
  type FieldType,
  fileObjectShape,
  isZero,
  networkShape,
  type Shape,
  serviceShape,
  volumeShape,
} from './shape.ts';
import { integer, isMapping, isNumber, isSequence, type Mapping, printValue, type Value } from './value.ts';
import { compareKeys, emitYaml } from './yaml/emit.ts';

export function printConfig(config: Config): string {
  const sections: readonly (readonly [string, Section, Shape])[] = [
    ['networks', config.networks, networkShape],
    ['volumes', config.volumes, volumeShape],
    ['secrets', config.secrets, fileObjectShape],
    ['configs', config.configs, fileObjectShape],
  ];
  const file = new Map<string, Value>([['version', config.version]]);
  file.set('services', printSection(config.services, serviceShape));
  for (const [key, section, shape] of sections) {
    if (section.size > 0) file.set(key, printSection(section, shape));
  }
  return emitYaml(new Map([...file, ...printExtensions(config.extensions)]));
}

function printSection(section: Section, shape: Shape): Mapping {
  return mapSorted(
    section,
    (source) => new Map([...printPart(shape, source), ...printOwnExtensions(shape, source)]),
  );
}

function printOwnExtensions(shape: Shape, source: Mapping): Mapping {
  const known = new Set(shape.map(({ key }) => key));
  return printExtensions(new Map([...extensionsOf(source)].filter(([key]) => !known.has(key))));
}

function printExtensions(extensions: Mapping): Mapping {
  return mapSorted(extensions, printAny);
}

function printPart(shape: Shape, source: Mapping): Mapping {
  const printed = new Map<string, Value>();
  for (const field of shape) {
    const value = source.get(field.key) ?? (field.alwaysPrint ? zeroOf(field.fieldType) : undefined);
    if (value === undefined || (isZero(value) && !field.keepZero && !field.alwaysPrint)) continue;
    const item = printField(field, value);
    if (isPrinted(field, item)) printed.set(field.key, item);
  }
  return printed;
}

/** Empty values are omitted unless their presence is significant. */
function isPrinted({ key, fieldType, keepZero, alwaysPrint }: Field, item: Value): boolean {
  const isSignificant = (keepZero && fieldType.kind !== 'list') || alwaysPrint || key === 'external';
  return isSignificant || !isZero(item);
}

function zeroOf(fieldType: FieldType): Value {
  return fieldType.kind === 'text' ? '' : integer(0);
}

function printField(field: Field, value: Value): Value {
  if (field.key === 'external' && isMapping(value)) {
    return value.has('name') ? value : (value.get('external') ?? false);
  }
  return printTyped(field.fieldType, value);
}

function printTyped(fieldType: FieldType, value: Value): Value {
  switch (fieldType.kind) {
    case 'duration':
      return formatNanoseconds(isNumber(value) && value.kind === 'integer' ? BigInt(value.digits) : 0);
    case 'size':
      return printValue(value);
    case 'list':
      return isSequence(value) ? value.map((item) => printTyped(fieldType.items, item)) : value;
    case 'map':
      return isMapping(value) ? mapSorted(value, (item) => printTyped(fieldType.values, item)) : value;
    case 'part':
      if (!isMapping(value)) return value;
      // A single-value ulimit is printed as a number.
      return value.get('single') ?? printPart(fieldType.shape, value);
    default:
      return value;
  }
}

function printAny(value: Value): Value {
  if (isSequence(value)) return value.map(printAny);
  return isMapping(value) ? mapSorted(value, printAny) : value;
}

export function mapSorted<T>(mapping: ReadonlyMap<string, T>, print: (item: T) => Value): Mapping {
  return new Map([...mapping].sort(([a], [b]) => compareKeys(a, b)).map(([key, item]) => [key, print(item)]));
}
