// Prints a project as `docker compose config` does.

import { mapSorted } from '../print.ts';
import { type FieldType, isZero, type Shape } from '../shape.ts';
import { isMapping, isSequence, type Mapping, type Value } from '../value.ts';
import { compareKeys, emitYaml } from '../yaml/emit.ts';
import type { Project } from './project.ts';
import { sectionShapes } from './read-file.ts';

/** Maps a key that only Compose has to the key after which it is printed. Other unknown keys are printed last. */
const predecessors: ReadonlyMap<string, string> = new Map([
  ['profiles', ''],
  ['host_ip', 'mode'],
  ['mem_limit', 'logging'],
  ['mem_reservation', 'logging'],
  ['platform', 'pid'],
  ['pull_policy', 'privileged'],
]);

export function printProject({ name, services, resources, extensions }: Project): string {
  const file = new Map<string, Value>([['name', name]]);
  for (const [key, shape] of sectionShapes) {
    const section = resources.get(key) ?? services;
    if (section.size > 0 || section === services)
      file.set(key, ordered(section, { kind: 'map', values: { kind: 'part', shape } }));
  }
  // The output is a compose file again, in which a dollar sign would begin a variable.
  return emitYaml(new Map([...file, ...orderedMap(extensions, undefined)])).replaceAll('$', () => '$$');
}

function ordered(value: Value, type: FieldType | undefined): Value {
  if (isSequence(value))
    return value.map((item) => ordered(item, type?.kind === 'list' ? type.items : undefined));
  if (!isMapping(value)) return value;
  if (type?.kind === 'part') return orderedPart(value, type.shape);
  return orderedMap(value, type?.kind === 'map' ? type.values : undefined);
}

function orderedMap(map: Mapping, values: FieldType | undefined): Mapping {
  return mapSorted(map, (item) => ordered(item, values));
}

function orderedPart(part: Mapping, shape: Shape): Mapping {
  const keys = shape.map(({ key }) => key);
  const rankOf = (key: string): number => {
    if (keys.includes(key)) return keys.indexOf(key);
    const predecessor = predecessors.get(key);
    return predecessor === undefined ? keys.length : keys.indexOf(predecessor) + 0.5;
  };
  const printed = new Map<string, Value>();
  for (const [key, value] of [...part].sort(([a], [b]) => rankOf(a) - rankOf(b) || compareKeys(a, b))) {
    const field = shape.find((each) => each.key === key);
    const isSignificant = field?.keepZero || field?.expand === 'command';
    if (isSignificant || !isZero(value)) printed.set(key, ordered(value, field?.fieldType));
  }
  return printed;
}
