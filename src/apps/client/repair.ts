// Waits until the swarm is fit for a second run of a program, or for the checks of what it has left behind.

import type { Session } from '../../lab/session/session.ts';
import type { Swarm } from '../../simulation/cluster/swarm.ts';
import { type Fiber, sleepUntil } from '../../simulation/engine/fiber.ts';
import { lasts } from '../../simulation/faults/inject.ts';
import { clearFaults } from '../../simulation/faults/repair.ts';
import { minute, second } from '../../simulation/model/duration.ts';

/** A manager that comes back may force an election, during which every docker command fails. */
const steady = { for: 30 * second, within: 15 * minute };

export function* untilSteadyLeader(swarm: Swarm): Fiber<void> {
  const deadline = swarm.world.now + steady.within;
  const term = (): number | undefined => swarm.leadership()?.term;
  while (swarm.world.now < deadline) {
    const before = term();
    yield* sleepUntil(swarm.world.now + steady.for, () => term() !== before);
    if (before !== undefined && term() === before && !isAnyApart(swarm, before)) return;
  }
}

/**
 * Reconnecting to the leader may take minutes. Until then a manager serves no command, and if it is in a later term,
 * it deposes the leader afterwards.
 */
function isAnyApart(swarm: Swarm, term: number): boolean {
  return swarm.managers().some(([, { raft }]) => raft.term > term || raft.leader === 0);
}

/** A fault without an end is repaired too, but so late that the repair helps no property to hold. */
export function* untilRepaired({ swarm, faults }: Session): Fiber<void> {
  while (faults.isBusy) yield* sleepUntil(swarm.world.now + second);
  if (faults.schedule.faults.some(({ kind, duration }) => lasts(kind) && duration === undefined)) {
    yield* sleepUntil(swarm.world.now + faults.outlastingTime);
    clearFaults(swarm);
  }
  yield* untilSteadyLeader(swarm);
}
