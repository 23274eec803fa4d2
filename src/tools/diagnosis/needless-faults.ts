// Finds the faults of a workload that its failure does not need. A search shrinks its schedule, but nothing shrinks
// the faults that a script injects itself. So the run is replayed without each of them, the latest first.

import { budgetOf } from '../../lab/base/event-budget.ts';
import { causeText } from '../../lab/explain/cause-text.ts';
import { replayWithout } from '../../lab/explain/replay.ts';
import type { Cause } from '../../lab/observe/cause/cause.ts';
import { serviceCause } from '../../lab/observe/cause/cause-of.ts';
import { causeKeyOf } from '../../lab/observe/cause/outage-causes.ts';
import { quorumCause } from '../../lab/observe/cause/votes.ts';
import { SwarmView } from '../../simulation/cluster/swarm-view.ts';
import type { SwarmTypes, SwarmWorld } from '../../simulation/cluster/types.ts';
import { isFault, recordOf } from '../../simulation/faults/records.ts';
import { minute } from '../../simulation/model/duration.ts';
import { equalData } from '../../simulation/model/equal.ts';
import { attempt } from '../../simulation/model/failure.ts';
import type { Input, PlanStep } from '../../simulation/sim/event.ts';
import type { Fault } from '../../simulation/sim/fault.ts';
import { WorldError } from '../../simulation/sim/world.ts';

/** Identifies the first fault equal to `fault` at or after the time `at`. */
export interface TimedFault {
  readonly at: number;
  readonly fault: Fault;
}

/**
 * Returns the faults without which the quorum and the services have the same causes at the time of the failure. Empty
 * if the reported cause is not among those, as for failed requests, or if the run is too long to replay.
 * @param names the services that the failure is about
 */
export function needlessFaults(
  world: SwarmWorld,
  time: number,
  reported: Cause,
  names: readonly string[],
): readonly TimedFault[] {
  const affordable = Math.floor(budgetOf(world).ofStep / world.handled) - 1;
  if (affordable < 1 || reported.kind === 'unknown') return [];
  const inputs = world.journal.filter(({ at }) => at <= time);
  const early = Math.min(time, (inputs.at(-1)?.at ?? 0) + 5 * minute);
  const whole = replayWithout(world, () => false, early);
  // The rest of a run may take hours. If the cause appears early, stop each replay that lacks it at that time.
  const firstCheckAt = causeTextsAt(whole, early, reported, names) === undefined ? time : early;
  if (causeTextsAt(whole, firstCheckAt, reported, names) === undefined) return [];
  const steps = inputs.filter(({ input }) => faultsOf(input).length > 0);
  let needless: readonly PlanStep<SwarmTypes>[] = [];
  for (const step of steps.slice(-affordable).toReversed()) {
    const omitted = [...new Set([...needless, step, ...repairOf(step, steps)])];
    // A later input may need an omitted fault, as a wipe needs a crash.
    const causeTexts = attempt(WorldError, () => {
      const without = replayWithout(
        world,
        (input) => omitted.some((each) => each.input === input),
        firstCheckAt,
      );
      return (
        causeTextsAt(without, firstCheckAt, reported, names) && causeTextsAt(without, time, reported, names)
      );
    });
    if (causeTexts !== undefined && equalData(causeTexts, causeTextsAt(whole, time, reported, names)))
      needless = omitted;
  }
  return needless.flatMap(({ at, input }) => faultsOf(input).map((fault) => ({ at, fault })));
}

/** An orderly stop is a command to its machine, which becomes a fault only when the containers have stopped. */
function faultsOf(input: Input<SwarmTypes>): readonly Fault[] {
  if (input.kind === 'fault') return isFault(input.fault) ? [input.fault] : [];
  if (input.kind !== 'command' || input.body.kind !== 'node.stop-daemon') return [];
  const { host, body } = input;
  const stop: Fault = { kind: 'stop', host, ...(!body.machine && { exited: true }) };
  return body.restart ? [stop, { kind: 'restart', host }] : [stop];
}

/** The later step that starts or thaws the machine of a fault, and that has no purpose without that fault. */
function repairOf(step: PlanStep<SwarmTypes>, steps: readonly PlanStep<SwarmTypes>[]) {
  const [fault, ownRepair] = faultsOf(step.input);
  const [, repair] = (fault && !ownRepair && 'host' in fault && recordOf(fault).repair?.(fault)) || [];
  return steps
    .slice(steps.indexOf(step) + 1)
    .filter(({ input }) => input.kind === 'fault' && equalData(input.fault, repair))
    .slice(0, 1);
}

/** Runs a world until `time`, and describes its causes. Undefined if the reported cause is not among them. */
function causeTextsAt(world: SwarmWorld, time: number, reported: Cause, names: readonly string[]) {
  world.runUntil(time);
  const swarm = SwarmView.of(world);
  const state = swarm.state();
  const ofServices = names.flatMap((name) => {
    const service = state?.findByName('service', name);
    return state && service ? serviceCause({ swarm, state, service }) : [];
  });
  // Ignore the quorum if the reported cause is a service's, so that a fault that only costs the quorum is needless.
  const causes = 'service' in reported ? ofServices : [quorumCause(swarm) ?? [], ofServices].flat();
  const hasReported = causes.map(causeKeyOf).includes(causeKeyOf(reported));
  return hasReported ? causes.map((cause) => causeText(cause)) : undefined;
}
