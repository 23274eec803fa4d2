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
import { minute } from '../../simulation/model/duration.ts';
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
  const inputs = world.journal.filter(({ at }) => at <= time);
  const early = Math.min(time, (inputs.at(-1)?.at ?? 0) + 5 * minute);
  const whole = replayWithout(world, [], early);
  // The rest of a run may take hours. If the trouble is there early, a replay that lacks it then goes no further.
  const firstLook = troubleAt(whole, early, reported, names) === undefined ? time : early;
  if (troubleAt(whole, firstLook, reported, names) === undefined) return [];
  const faults = inputs.flatMap(({ at, input }) =>
    input.kind === 'fault' && isFault(input.fault) ? { at, fault: input.fault } : [],
  );
  const needless: TimedFault[] = [];
  for (const fault of faults.slice(-affordable).toReversed()) {
    // A later input may need an omitted fault, as a wipe needs a crash.
    const trouble = attempt(WorldError, () => {
      const without = replayWithout(world, [...needless, fault], firstLook);
      return troubleAt(without, firstLook, reported, names) && troubleAt(without, time, reported, names);
    });
    if (trouble !== undefined && equalData(trouble, troubleAt(whole, time, reported, names)))
      needless.push(fault);
  }
  return needless;
}

/** Runs a world on, and describes its causes. Undefined if the reported one is not among them. */
function troubleAt(world: SwarmWorld, time: number, reported: Cause, names: readonly string[]) {
  world.runUntil(time);
  const swarm = SwarmView.of(world);
  const state = swarm.state();
  const ofServices = names.flatMap((name) => {
    const service = state?.findByName('service', name);
    return state && service ? serviceCause({ swarm, state, service }) : [];
  });
  // A lost quorum is not needed if a service has the reported trouble without it.
  const causes = 'service' in reported ? ofServices : [quorumCause(swarm) ?? [], ofServices].flat();
  const hasReported = causes.map(causeKeyOf).includes(causeKeyOf(reported));
  return hasReported ? causes.map((cause) => causeText(cause)) : undefined;
}
