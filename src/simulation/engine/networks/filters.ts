// The filters of `docker network ls`.

import type * as api from '../api.ts';
import { type Filters, hasLabels, matchesExactly, matchesPattern, valuesFor } from '../encoding/filters.ts';
import { invalid, RequestFailure } from '../failure.ts';
import { predefinedNetworks } from './local-networks.ts';

/** @throws RequestFailure for an invalid filter value */
export function filterNetworks(networks: readonly api.Network[], filters: Filters): readonly api.Network[] {
  const dangling = danglingOf(filters);
  const types = valuesFor(filters, 'type');
  const unknown = types.find((type) => type !== 'builtin' && type !== 'custom');
  if (unknown !== undefined) throw new RequestFailure(500, `invalid filter: 'type'='${unknown}'`);
  return networks.filter((network) => {
    const isPredefined = predefinedNetworks.includes(network.Name);
    return (
      matchesExactly(filters, 'driver', network.Driver) &&
      matchesPattern(filters, 'name', network.Name) &&
      matchesPattern(filters, 'id', network.Id) &&
      hasLabels(filters, 'label', network.Labels ?? {}) &&
      matchesExactly(filters, 'scope', network.Scope) &&
      // Docker filters before it loads a network's containers, so every non-predefined network is dangling.
      (dangling === undefined || dangling !== isPredefined) &&
      (types.length === 0 || types.includes(isPredefined ? 'builtin' : 'custom'))
    );
  });
}

function danglingOf(filters: Filters): boolean | undefined {
  const [value, ...others] = valuesFor(filters, 'dangling');
  if (others.length > 0) {
    throw invalid('got more than one value for filter key "dangling"');
  }
  if (value === undefined) return undefined;
  if (value === '1' || value === 'true') return true;
  if (value === '0' || value === 'false') return false;
  const values = 'must be "true" (or "1"), or "false" (or "0")';
  throw invalid(`invalid value for filter 'dangling', ${values}`);
}
