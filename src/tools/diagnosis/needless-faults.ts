// Finds the faults of a workload that its failure does not need. A search shrinks its schedule, but nothing shrinks
// the faults that a script injects itself. So the run is replayed without each of them, the latest first.

import { causeText } from '../../lab/explain/cause-text.ts';
import { replayWithout } from '../../lab/explain/replay.ts';
import type { Cause } from '../../lab/observe/cause/cause.ts';
import { serviceCause } from '../../lab/observe/cause/cause-of.ts';
import { causeKeyOf } from '../../lab/observe/cause/outage-causes.ts';
import { quorumCause } from '../../lab/observe/cause/votes.ts';
import { SwarmView } from '../../simulation/cluster/swarm-view.ts';
import type { SwarmWorld } from '../../simulation/cluster/types.ts';
import { isFault } from '../../simulation/faults/records.ts';
import { equalData } from '../../simulation/model/equal.ts';
import { attempt } from '../../simulation/model/failure.ts';
import type { Fault } from '../../simulation/sim/fault.ts';
import { WorldError } from '../../simulation/sim/world.ts';

/** The events of all replays together. They take about two seconds. */
const maxEvents = 200_000;

interface TimedFault {
  readonly at: number;
  readonly fault: Fault;
}

/**
 * The faults without which the quorum and the services have the same trouble at the time of the failure. Empty if
 * that trouble is not the cause of the report, as for failed requests, and in a run that is too long to replay.
 * @param names the services that the failure is about
 */
export function needlessFaults(
  world: SwarmWorld,
  time: number,
  reported: Cause,
  names: readonly string[],
): readonly TimedFault[] {
  const affordable = Math.floor(maxEvents / world.handled) - 1;
  if (affordable < 1 || reported.kind === 'unknown') return [];
  // A lost quorum is not needed if a service has the reported trouble without it.
  const causesWithout = (omitted: readonly Fault[]) =>
    causesIn(replayWithout(world, omitted, time), names).filter(
      (cause) => 'service' in cause || !('service' in reported),
    );
  const causes = causesWithout([]);
  if (!causes.map(causeKeyOf).includes(causeKeyOf(reported))) return [];
  const textsOf = (all: readonly Cause[]) => all.map((cause) => causeText(cause));
  const isSameWithout = (faults: readonly TimedFault[]): boolean => {
    const omitted = faults.map(({ fault }) => fault);
    // A later input may need an omitted fault, as a wipe needs a crash.
    const texts = attempt(WorldError, () => textsOf(causesWithout(omitted)));
    return texts !== undefined && equalData(texts, textsOf(causes));
  };
  const faults = world.journal.flatMap(({ at, input }) =>
    at <= time && input.kind === 'fault' && isFault(input.fault) ? { at, fault: input.fault } : [],
  );
  const needless: TimedFault[] = [];
  for (const fault of faults.slice(-affordable).toReversed())
    if (isSameWithout([...needless, fault])) needless.push(fault);
  return needless;
}

function causesIn(world: SwarmWorld, names: readonly string[]): readonly Cause[] {
  const swarm = SwarmView.of(world);
  const state = swarm.state();
  const ofServices = names.flatMap((name) => {
    const service = state?.findByName('service', name);
    return state && service ? serviceCause({ swarm, state, service }) : [];
  });
  return [quorumCause(swarm) ?? [], ofServices].flat();
}
