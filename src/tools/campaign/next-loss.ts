// Chooses the machines to crash for an obligation that the rounds of a run have left open.

import type { Obligation } from '../../lab/properties/result.ts';
import { layoutOf } from '../../lab/session/faults/layout.ts';
import type { Session } from '../../lab/session/session.ts';
import type { FaultOptions } from './fault-options.ts';
import { kindsOf } from './fault-rounds.ts';
import { firstTargets } from './fault-targets.ts';

export interface Loss {
  readonly machines: readonly string[];
  /** The obligations that it is to meet. */
  readonly obligations: readonly Obligation[];
}

/**
 * Undefined if the options leave no open obligation in reach.
 * @param tried a loss may fail to meet its obligation, as when the workload turns the machine on again
 */
export function nextLoss(
  { swarm, properties }: Session,
  options: FaultOptions,
  tried: ReadonlySet<Obligation>,
): Loss | undefined {
  const isAllowed = (options.duration ?? options.rounds) === undefined && kindsOf(options).includes('crash');
  if (!isAllowed || properties.endsRun) return undefined;
  const open = properties.exposures.targets().filter(({ obligation }) => !tried.has(obligation));
  const { singles, groups } = firstTargets(layoutOf(swarm), options);
  const [best] = (options.by === undefined ? singles.map((name) => [name]) : groups)
    .map((machines) => ({
      machines,
      obligations: open.flatMap(({ obligation, hosts }) =>
        machines.some((name) => hosts.includes(name)) ? obligation : [],
      ),
    }))
    .sort((one, other) => other.obligations.length - one.obligations.length);
  return best?.obligations.length ? best : undefined;
}
