// Chooses a fault for the obligations that the rounds of a run have left open.

import type { Target } from '../../lab/properties/obligations.ts';
import { type Obligation, restartsNeeded } from '../../lab/properties/result.ts';
import type { Session } from '../../lab/session/session.ts';
import { layoutOf } from '../../lab/setup/layout.ts';
import type { FaultKind } from '../../simulation/faults/kinds.ts';
import { isMachineLoss } from '../sweep/obligations.ts';
import type { FaultOptions } from './fault-options.ts';
import { kindsOf } from './fault-rounds.ts';
import { firstTargets } from './fault-targets.ts';

export interface Loss {
  readonly kind: FaultKind;
  readonly machines: readonly string[];
  /** The obligations that it is to meet. */
  readonly obligations: readonly Obligation[];
}

/** A loss may fail to meet its obligation, as when the workload turns the machine on again or updates the service. */
const maxLosses = 2;

/**
 * Machines are lost first, then engines restart, then zones are lost.
 * @param tries how many faults each obligation has had
 * @returns undefined if the options leave no open obligation in reach
 */
export function nextLoss(
  { swarm, properties }: Session,
  options: FaultOptions,
  tries: ReadonlyMap<Obligation, number>,
): Loss | undefined {
  if ((options.duration ?? options.rounds) !== undefined || properties.endsRun) return undefined;
  const open = properties.exposures
    .targets()
    .filter(
      ({ obligation }) =>
        (tries.get(obligation) ?? 0) < (obligation.restarts === undefined ? maxLosses : restartsNeeded),
    );
  const { singles, groups } = firstTargets(layoutOf(swarm), options);
  const units = options.by === undefined ? singles.map((name) => [name]) : groups;
  const best = (
    kind: FaultKind,
    candidates: readonly (readonly string[])[],
    meets: (target: Target, machines: readonly string[]) => boolean,
  ): Loss | undefined => {
    const [first] = candidates
      .map((machines) => ({
        machines,
        obligations: open.flatMap((target) => (meets(target, machines) ? target.obligation : [])),
      }))
      .sort((one, other) => other.obligations.length - one.obligations.length);
    return kindsOf(options).includes(kind) && first?.obligations.length ? { kind, ...first } : undefined;
  };
  const hitsOne = ({ hosts }: Target, machines: readonly string[]) =>
    hosts.some((host) => machines.includes(host));
  return (
    best(
      'crash',
      units,
      (target, machines) => isMachineLoss(target.obligation) && hitsOne(target, machines),
    ) ??
    best(
      'daemon-restart',
      units,
      (target, machines) => target.obligation.restarts !== undefined && hitsOne(target, machines),
    ) ??
    best(
      'crash',
      groups,
      ({ obligation, hosts }, machines) =>
        obligation.zone !== undefined && hosts.every((host) => machines.includes(host)),
    )
  );
}
