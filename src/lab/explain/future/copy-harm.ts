// Asks the judge (harm.ts) about a copy of the world that has a remedy, and puts its answer into words.

import type { SwarmWorld } from '../../../simulation/cluster/types.ts';
import type { DataObserver } from '../../observe/data/observer.ts';
import { type Message, msg } from '../catalogue/message.ts';
import type { RunRecord } from '../record.ts';
import { type Aftermath, harmOf } from './harm.ts';
import { futureOf } from './look-ahead.ts';
import { standingOf } from './standing.ts';
import type { Advice } from './trial.ts';

/** One clause for each service that loses tasks or data. */
export function harmInCopy(
  record: RunRecord,
  untouched: SwarmWorld,
  fixed: { readonly world: SwarmWorld; readonly data: DataObserver },
  steps: readonly Advice[],
): readonly Message[] {
  const copied = steps.flatMap(({ copies }) => copies ?? []);
  const isRepair = steps.every(({ command }) => command === undefined);
  const aftermathOf = (world: SwarmWorld, { uses }: DataObserver): Aftermath => ({
    data: uses.filter(({ source }) => !copied.includes(source)),
    services: () =>
      (record.state()?.list('service') ?? []).flatMap(({ id }) => standingOf(record, world, id) ?? []),
  });
  const harms = harmOf(aftermathOf(untouched, futureOf(record).data), aftermathOf(fixed.world, fixed.data));
  return harms.flatMap((harm) => {
    if (harm.kind === 'missing tasks') return msg('stopsTasks', harm.service, harm.missing, harm.of);
    if (!('use' in harm)) return [];
    const { service, source, path } = harm.use;
    // A machine has to return at some time, although its next task gets a new anonymous volume.
    if (isRepair && source === '') return [];
    if (source === '') return msg('losesAnonymousVolume', service, path);
    return harm.kind === 'data left'
      ? msg('leavesData', service, harm.to, source, harm.from)
      : msg('splitsData', service, source, harm.kind === 'second writer');
  });
}
