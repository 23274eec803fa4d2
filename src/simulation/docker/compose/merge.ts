// Merges configs: each extends and overrides the earlier ones. Zero and empty values never override.

import { type Config, extensionsOf, type Section } from './config.ts';
import { type FieldType, isZero, type ListMerge, type Shape, serviceShape } from './shape.ts';
import { isMapping, isSequence, type Mapping, printValue, type Sequence, type Value } from './value.ts';

type MapType = Extract<FieldType, { readonly kind: 'map' }>;

/** The version and the top-level extensions come from the first config. */
export function merge(configs: readonly Config[]): Config {
  return configs.reduce((base, override) => ({
    version: base.version,
    services: byName(mergeServices(base.services, override.services)),
    networks: byName(mergeSection(base.networks, override.networks)),
    volumes: byName(mergeSection(base.volumes, override.volumes)),
    secrets: byName(mergeSection(base.secrets, override.secrets)),
    configs: byName(mergeSection(base.configs, override.configs)),
    extensions: base.extensions,
  }));
}

/** Sorts by name, as for a single file. Docker creates the objects in unspecified order. */
function byName(section: Section): Section {
  return new Map([...section].sort(([a], [b]) => (a < b ? -1 : 1)));
}

function mergeServices(base: Section, override: Section): Section {
  return mergeEach(base, override, (earlier, later) => {
    const own = mergeEach(extensionsOf(earlier), extensionsOf(later), mergeAny);
    return new Map([...mergePart(serviceShape, earlier, later), ...own]);
  });
}

/** Networks, volumes, secrets and configs are replaced whole. */
function mergeSection(base: Section, override: Section): Section {
  return new Map([...base, ...override]);
}

function mergeEach<T>(
  base: ReadonlyMap<string, T>,
  override: ReadonlyMap<string, T>,
  combine: (earlier: T, later: T) => T,
): ReadonlyMap<string, T> {
  const merged = new Map(base);
  for (const [key, later] of override) {
    const earlier = merged.get(key);
    merged.set(key, earlier === undefined ? later : combine(earlier, later));
  }
  return merged;
}

function mergePart(shape: Shape, base: Mapping, override: Mapping): Mapping {
  const merged = new Map(base);
  for (const field of shape) {
    const earlier = base.get(field.key);
    const later = override.get(field.key);
    if (earlier === undefined) {
      if (later !== undefined) merged.set(field.key, later);
      continue;
    }
    const value = mergeValue(field.fieldType, earlier, later, field.keepZero === true);
    merged.set(field.key, value);
  }
  return merged;
}

/** Deep-merges extensions: lists are appended and mappings merged. */
function mergeAny(base: Value, override: Value): Value {
  if (isSequence(base) && isSequence(override)) return [...base, ...override];
  return isMapping(base) && isMapping(override) ? mergeEach(base, override, mergeAny) : override;
}

/** @param keepZero a count of zero also overrides */
function mergeValue(
  fieldType: FieldType,
  base: Value,
  override: Value | undefined,
  keepZero: boolean,
): Value {
  switch (fieldType.kind) {
    case 'list':
      if (!isSequence(base)) return override ?? base;
      return mergeLists(base, isSequence(override) ? override : [], fieldType.merge);
    case 'map':
      if (!isMapping(base) || !isMapping(override)) return base;
      return mergeEach(base, override, (earlier, later) => mergeItem(fieldType, earlier, later));
    case 'part':
      if (!isMapping(base) || !isMapping(override)) return base;
      if (fieldType.merge === 'logging') return mergeLogging(fieldType.shape, base, override);
      return mergePart(fieldType.shape, base, override);
    case 'count':
      return override !== undefined && (keepZero || !isZero(override)) ? override : base;
    default:
      return override === undefined || isZero(override) ? base : override;
  }
}

/** Merges the two values of a key that both mappings have. */
function mergeItem({ values, nullable }: MapType, base: Value, override: Value): Value {
  if (nullable && isZero(override) && !isZero(base)) return base;
  if (values.kind !== 'part' || values.merge === 'ulimit') return override;
  if (!isMapping(base)) return override;
  if (!isMapping(override)) return base;
  // A service's network attachment: aliases are replaced, driver options are kept.
  const merged = new Map(base);
  const aliases = override.get('aliases');
  if (aliases === undefined) merged.delete('aliases');
  else merged.set('aliases', aliases);
  for (const key of ['ipv4_address', 'ipv6_address']) {
    const address = override.get(key);
    if (address !== undefined) merged.set(key, address);
  }
  return merged;
}

function mergeLists(base: Sequence, override: Sequence, strategy: ListMerge | undefined): Sequence {
  if (strategy === undefined) return [...base, ...override];
  if (strategy === 'replace') return override.length > 0 ? override : base;
  const byKey = new Map<string, Value>();
  for (const item of [...base, ...override]) byKey.set(keyOf(item, strategy.by), item);
  return [...byKey].sort(([a], [b]) => compareByKey(a, b)).map(([, item]) => item);
}

function keyOf(item: Value, key: string): string {
  return isMapping(item) ? printValue(item.get(key) ?? '') : '';
}

/** Compares ports numerically and other keys as strings. */
function compareByKey(a: string, b: string): number {
  const numbers = /^[0-9]*$/.test(a) && /^[0-9]*$/.test(b);
  if (numbers) return Number(a) - Number(b);
  return a < b ? -1 : a > b ? 1 : 0;
}

/** Options are merged for the same driver and replaced for a different one. */
function mergeLogging(shape: Shape, base: Mapping, override: Mapping): Mapping {
  const [earlier, later] = [base.get('driver'), override.get('driver')];
  const same = earlier === later || earlier === undefined || later === undefined;
  if (!same) return override;
  const merged = new Map([...mergePart(shape, base, override), ['driver', earlier ?? later ?? ''] as const]);
  // If the base has no options, the override's are dropped.
  if (!base.has('options')) merged.delete('options');
  return merged;
}
