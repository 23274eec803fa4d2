// Plays one step of a search case (case.ts), and waits between faults until the swarm is quiet or has
// recovered. The waits depend on the run, so the times of a case's faults are known only once it has run.

import { shouldRun } from '../../lab/observe/converged.ts';
import { Quiescence } from '../../lab/observe/quiescence.ts';
import { runsOn } from '../../lab/observe/running.ts';
import { quorumLimit, replacementLimit } from '../../lab/properties/default-limits.ts';
import { fromSchedule } from '../../lab/session/faults/injector.ts';
import { parseSchedule } from '../../lab/session/faults/schedule.ts';
import type { Session } from '../../lab/session/session.ts';
import type { Swarm } from '../../simulation/cluster/swarm.ts';
import { type Fiber, sleepUntil } from '../../simulation/engine/fiber.ts';
import { canHandOver } from '../../simulation/faults/actions.ts';
import { minute, second } from '../../simulation/model/duration.ts';
import { TaskState } from '../../simulation/model/state.ts';

/** A fault source throws it to end a run that only helps to plan a search, and whose verdict is not needed. */
export class Observed extends Error {}

/** If the swarm never becomes quiet, the next step starts after this long without progress. */
const settlingLimit = 5 * minute;

/** Waits until the workload has ended and the swarm is quiet, at a whole second since faults began. */
export function* settle({ swarm, faults }: Session): Fiber<void> {
  yield* sleepUntil(Number.POSITIVE_INFINITY, () => faults.isWorkloadOver);
  const quiescence = new Quiescence(swarm, swarm.world.now);
  while (!quiescence.isReached() && quiescence.withoutProgressFor < settlingLimit)
    yield* sleepUntil(swarm.world.now + second - (faults.elapsed % second));
  // Handle the events that are due at this instant, as the injector does before a fault.
  swarm.advance(0);
}

/**
 * Starts all parts of a step now. A fault may miss, because a machine that the workload has turned off is as
 * good as lost. A handover to a manager that cannot lead is skipped.
 */
export function playStep(session: Session, step: string): Fiber<void> {
  const { faults, leaders = [], races = [] } = parseSchedule('a step', step);
  const start = session.faults.elapsed;
  const schedule = {
    faults: faults.map((fault) => ({ ...fault, start })),
    races: races.flatMap((race) => (race.start === undefined ? [] : { ...race, start })),
    leaders: leaders.flatMap(({ manager }) =>
      canHandOver(session.swarm, manager) ? { manager, start } : [],
    ),
  };
  return fromSchedule(schedule, { mayMiss: true })(session.faults, session);
}

/** The shortest wait after a fault: the swarm needs a moment to notice that a returned machine was away. */
const minRecovery = 3 * second;

/**
 * Waits until the machines in `hit` have rejoined and the services have converged, or a time limit passes.
 * This is shorter than `settle`. Without it, two rounds of faults together could take down more machines than
 * one round may.
 */
export function* recovery(
  { swarm, inspector }: Session,
  hit: readonly string[],
  isUsingUpAttempts = false,
): Fiber<void> {
  const { world } = swarm;
  const since = world.now;
  const isRecovering = (): boolean => {
    const waited = world.now - since;
    if (!haveRejoined(swarm, hit)) return waited < quorumLimit(swarm.machines);
    return (
      waited < replacementLimit(swarm.machines) &&
      !inspector.converged() &&
      !(isUsingUpAttempts && runsWantedTasks(swarm))
    );
  };
  yield* sleepUntil(world.now + minRecovery);
  while (isRecovering()) yield* sleepUntil(world.now + second);
}

/**
 * Whether every task that Swarm still wants to run is running. This replaces the wait for convergence while
 * restart attempts are being used up: a service with an abandoned task never converges, and its restart
 * `window` must not expire during the wait.
 */
function runsWantedTasks(swarm: Swarm): boolean {
  const state = swarm.state();
  return (state?.list('task') ?? []).filter(shouldRun).every(({ id, nodeId, status }) => {
    const host = state?.get('node', nodeId)?.description?.hostname;
    return status.state === TaskState.Running && host !== undefined && runsOn(swarm.world, host, id);
  });
}

/** Whether all managers have caught up with the leader, these machines are ready, and no node is unknown. */
function haveRejoined(swarm: Swarm, machines: readonly string[]): boolean {
  const name = swarm.leader();
  const leader = name === undefined ? undefined : swarm.managerOf(name);
  const nodes = swarm.state()?.list('node');
  if (leader === undefined || nodes === undefined) return false;
  return (
    swarm
      .managers()
      .every(
        ([, { raft, store }]) => raft.term === leader.raft.term && store.version === leader.store.version,
      ) &&
    nodes.every(({ status, description }) =>
      machines.includes(description?.hostname ?? '') ? status.state === 'ready' : status.state !== 'unknown',
    )
  );
}
