// Asks the judge (harm.ts) about a copy of the world that has a remedy, and puts its answer into words.

import type { SwarmWorld } from '../../../simulation/cluster/types.ts';
import { type Message, msg } from '../catalogue/message.ts';
import type { RunRecord } from '../record.ts';
import type { DataWatcher } from './data-use.ts';
import { type Aftermath, harmOf } from './harm.ts';
import { futureOf } from './look-ahead.ts';
import { standingOf } from './standing.ts';

/**
 * One clause for each service that loses tasks or data.
 * @param copied the paths that the remedy tells the user to copy
 */
export function harmInCopy(
  record: RunRecord,
  untouched: SwarmWorld,
  fixed: { readonly world: SwarmWorld; readonly data: DataWatcher },
  copied: readonly string[],
): readonly Message[] {
  const aftermathOf = (world: SwarmWorld, { uses }: DataWatcher): Aftermath => ({
    data: uses.filter(({ source }) => !copied.includes(source)),
    services: (record.state()?.list('service') ?? []).flatMap(
      ({ id }) => standingOf(record, world, id) ?? [],
    ),
  });
  const harms = harmOf(aftermathOf(untouched, futureOf(record).data), aftermathOf(fixed.world, fixed.data));
  return harms.flatMap((harm) => {
    if (harm.kind === 'missing tasks') return msg('stopsTasks', harm.service, harm.missing, harm.of);
    if (!('use' in harm)) return [];
    const { service, source, path } = harm.use;
    if (source === '') return msg('losesAnonymousVolume', service, path);
    return harm.kind === 'data left'
      ? msg('leavesData', service, harm.to, source, harm.from)
      : msg('splitsData', service, source, harm.kind === 'second writer');
  });
}
