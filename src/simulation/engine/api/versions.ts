// The fields that API 1.52 has added and removed (moby: api/docs/CHANGELOG.md). The schemas have both kinds.

import { isOlder } from '../../model/engine-versions.ts';
import { container } from './container.ts';
import { event } from './event.ts';
import { network } from './network.ts';
import type { NamedField, Schema } from './schema.ts';

type Paths = ReadonlyMap<Schema<unknown>, readonly string[]>;

const legacyNetworkSettings =
  `Bridge HairpinMode LinkLocalIPv6Address LinkLocalIPv6PrefixLen SecondaryIPAddresses
  SecondaryIPv6Addresses EndpointID Gateway GlobalIPv6Address GlobalIPv6PrefixLen IPAddress IPPrefixLen IPv6Gateway
  MacAddress`.split(/\s+/);

const added: Paths = new Map([[network, ['Status']]]);

const removed: Paths = new Map<Schema<unknown>, readonly string[]>([
  [event, ['status', 'id', 'from']],
  [
    container,
    [
      'Config.MacAddress',
      'Config.OnBuild',
      'HostConfig.KernelMemoryTCP',
      ...legacyNetworkSettings.map((name) => `NetworkSettings.${name}`),
    ],
  ],
]);

/** A type as an API version has it, for responses and templates. */
export function typeAsOf<T>(type: Schema<T>, version: string): Schema<T> {
  return without(type, (isOlder(version, '1.52') ? added : removed).get(type) ?? []);
}

/** @param paths JSON names, joined by dots */
function without<T>(type: Schema<T>, paths: readonly string[]): Schema<T> {
  const { structure } = type;
  if (paths.length === 0) return type;
  if (structure.kind === 'pointer')
    return { ...type, structure: { ...structure, element: without(structure.element, paths) } };
  if (structure.kind !== 'struct') return type;
  const pathsIn = ({ json, presence }: NamedField): readonly string[] =>
    presence === 'embedded'
      ? paths
      : paths.filter((path) => path.startsWith(`${json}.`)).map((path) => path.slice(json.length + 1));
  const kept = <F extends NamedField>(fields: readonly F[]): readonly F[] =>
    fields
      .filter(({ json }) => !paths.includes(json))
      .map((field) => ({ ...field, schema: without(field.schema, pathsIn(field)) }));
  return {
    ...type,
    structure: {
      kind: 'struct',
      fields: () => kept(structure.fields()),
      members: () => kept(structure.members()),
    },
  };
}
