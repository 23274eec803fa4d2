// Infers which databases and queues each service needs. Swarm ignores `depends_on`, but the programs still
// have these dependencies.

import type { Config } from '../docker/compose/config.ts';
import { defaultNetwork } from '../docker/compose/convert/networks.ts';
import { mappingAt, pairsAt, stringAt, stringsAt } from '../docker/compose/read.ts';
import type { Mapping } from '../docker/compose/value.ts';
import type { ImageProfile } from './images.ts';

/** The dependencies by service. Services without any are absent. */
export function dependenciesIn(
  { services }: Config,
  profileOf: (image: string) => ImageProfile,
): ReadonlyMap<string, readonly string[]> {
  const isStore = (service: Mapping): boolean => {
    const { data = [], isDatabase } = profileOf(stringAt(service, 'image'));
    return isDatabase || data.length > 0;
  };
  const stores = [...services].filter(([, service]) => isStore(service));
  const found = new Map<string, readonly string[]>();
  for (const [key, service] of services) {
    if (isStore(service)) continue;
    const needed = stores.filter(([name, store]) => refersTo(service, name) && shareNetwork(service, store));
    if (needed.length > 0)
      found.set(
        key,
        needed.map(([name]) => name),
      );
  }
  return found;
}

/**
 * Whether `depends_on` lists the name, or a variable has it as a host: `postgres://app@db/app`,
 * `DB_HOST: db`.
 */
function refersTo(service: Mapping, name: string): boolean {
  if (stringsAt(service, 'depends_on').includes(name)) return true;
  return pairsAt(service, 'environment').some(([, value]) =>
    value.split(/[,;\s]/).some((part) => /^(?:.*(?:@|\/\/))?([\w.-]+)(?:[:/?].*)?$/.exec(part)?.[1] === name),
  );
}

function shareNetwork(one: Mapping, other: Mapping): boolean {
  const [ofOne, ofOther] = [networksOf(one), networksOf(other)];
  return ofOne.some((network) => ofOther.includes(network));
}

function networksOf(service: Mapping): readonly string[] {
  const networks = mappingAt(service, 'networks');
  return networks === undefined || networks.size === 0 ? [defaultNetwork] : [...networks.keys()];
}
