// Which databases and queues the programs of a stack need, as far as the file tells: swarms ignore `depends_on`, programs do not.

import type { Config } from '../docker/compose/config.ts';
import { defaultNetwork } from '../docker/compose/convert/networks.ts';
import { mappingAt, pairsAt, stringAt, stringsAt } from '../docker/compose/read.ts';
import type { Mapping } from '../docker/compose/value.ts';
import type { ImageNature } from './images.ts';

/** By service; those that need none are left out. */
export function needsIn(
  { services }: Config,
  natureOf: (image: string) => ImageNature,
): ReadonlyMap<string, readonly string[]> {
  const isStore = (service: Mapping): boolean => {
    const { data = [], isDatabase } = natureOf(stringAt(service, 'image'));
    return isDatabase || data.length > 0;
  };
  const stores = [...services].filter(([, service]) => isStore(service));
  const found = new Map<string, readonly string[]>();
  for (const [key, service] of services) {
    if (isStore(service)) continue;
    const needed = stores.filter(([name, store]) => names(service, name) && areTogether(service, store));
    if (needed.length > 0)
      found.set(
        key,
        needed.map(([name]) => name),
      );
  }
  return found;
}

/** In `depends_on`, or as the host of an address or a variable: `postgres://app@db/app`, `DB_HOST: db`. */
function names(service: Mapping, name: string): boolean {
  if (stringsAt(service, 'depends_on').includes(name)) return true;
  return pairsAt(service, 'environment').some(([, value]) =>
    value.split(/[,;\s]/).some((part) => /^(?:.*(?:@|\/\/))?([\w.-]+)(?:[:/?].*)?$/.exec(part)?.[1] === name),
  );
}

function areTogether(one: Mapping, other: Mapping): boolean {
  const [ofOne, ofOther] = [networksOf(one), networksOf(other)];
  return ofOne.some((network) => ofOther.includes(network));
}

function networksOf(service: Mapping): readonly string[] {
  const networks = mappingAt(service, 'networks');
  return networks === undefined || networks.size === 0 ? [defaultNetwork] : [...networks.keys()];
}
