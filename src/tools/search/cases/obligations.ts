// Level 4 of the fault search (../plan.ts). An obligation is something that must be tried before a property
// counts as held (lab/properties/obligation-table.ts). This file meets the obligations that one crash of a
// set of machines cannot. Most take several faults, each aimed at the swarm as the previous fault left it.
// For example, to use up `max_attempts: 3` of a single replica, its container is killed four times, wherever
// it runs.

import type { OpenTarget } from '../../../lab/properties/obligations.ts';
import { kindOfObligation, type ObligationKind, obligationKey } from '../../../lab/properties/result.ts';
import type { Session } from '../../../lab/session/session.ts';
import { type Layout, layoutOf } from '../../../lab/setup/layout.ts';
import { type Fiber, sleepUntil } from '../../../simulation/engine/fiber.ts';
import type { FaultKind } from '../../../simulation/faults/kinds.ts';
import { second } from '../../../simulation/model/duration.ts';
import { type Arrangement, durationFor, openTargets } from '../arrangement.ts';
import type { FaultOptions } from '../fault-options.ts';
import { mayFailTogether, reachOf, targetsAround } from '../fault-targets.ts';
import { kindsOf } from '../random/rounds.ts';
import { recovery } from '../steps.ts';

/** The faults that meet each kind of obligation, best first. */
const faultsFor: Partial<Record<ObligationKind, readonly FaultKind[]>> = {
  isolation: ['cut', 'partition', 'one-way'],
  move: ['crash', 'drain'],
  'engine restart': ['daemon-restart'],
  attempts: ['kill', 'restart', 'crash'],
};

/** Extra faults allowed, because a fault may miss its aim, as when the scheduler picks another machine. */
const spareTries = 2;
/** The most faults for one obligation, unless the user gives a number of rounds. */
const maxRounds = 80;
/** The pause between restarts of the engine: systemd refuses a fourth start of Docker within a minute. */
const restartInterval = 20 * second;

/** The keys of the obligations for which the options allow a suitable fault and target. */
export function obligationsInReach({ obligations, layout, options }: Arrangement): readonly string[] {
  const inReach = obligations.filter(
    (target) => nextFault(target, layout, options, /* isLastTry */ false) !== undefined,
  );
  return [...new Set(inReach.map(({ obligation }) => obligationKey(obligation)))];
}

export function* meetObligation(session: Session, key: string, options: FaultOptions): Fiber<void> {
  const { swarm, faults, properties } = session;
  for (let tries = 0; tries < (options.rounds ?? maxRounds) && !properties.endsRun; tries++) {
    // Several properties may have the same obligation.
    const targets = openTargets(session, options).filter(
      ({ obligation }) => obligationKey(obligation) === key,
    );
    const [target] = targets;
    const triesLeft = (target?.obligation.needed ?? 1) + spareTries - tries;
    const fault =
      target && triesLeft > 0 ? nextFault(target, layoutOf(swarm), options, triesLeft === 1) : undefined;
    if (fault === undefined) return;
    const { kind, machines } = fault;
    const service = kind === 'kill' ? target?.obligation.service : undefined;
    yield* faults.play([
      {
        kind,
        targets: () => machines,
        start: faults.elapsed,
        duration: durationFor(session, targets, options),
        reach: () => reachOf(layoutOf(swarm), options),
        ...(service !== undefined && { service }),
      },
    ]);
    yield* recovery(session, machines, target?.obligation.kind === 'attempts');
    const pause = kind === 'daemon-restart' ? restartInterval : 0;
    // Start the next fault at a whole second since faults began.
    yield* sleepUntil(swarm.world.now + pause + second - (faults.elapsed % second));
  }
}

/**
 * Aims the best allowed kind of fault at the first of `hosts` that may be hit. The last try for a `move`
 * hits all `others` if allowed: the eligible machines that the scheduler could prefer to the destination.
 */
function nextFault(
  { obligation, hosts, others }: OpenTarget,
  layout: Layout,
  options: FaultOptions,
  isLastTry: boolean,
): { readonly kind: FaultKind; readonly machines: readonly string[] } | undefined {
  const kind = faultsFor[kindOfObligation(obligation)]?.find((each) => kindsOf(options).includes(each));
  if (kind === undefined) return undefined;
  if (isLastTry && others !== undefined && mayFailTogether(layout, options, others))
    return { kind, machines: others };
  const machines = hosts.map((host) => targetsAround(host, layout, options)).find(({ length }) => length > 0);
  return machines && { kind, machines };
}
