// Waits until the swarm has recovered from its faults, before the program under test is run again or `--verify` runs.

import type { Session } from '../../lab/session/session.ts';
import type { Swarm } from '../../simulation/cluster/swarm.ts';
import { type Fiber, sleepUntil } from '../../simulation/engine/fiber.ts';
import { lasts } from '../../simulation/faults/inject.ts';
import { clearFaults } from '../../simulation/faults/repair.ts';
import { minute, second } from '../../simulation/model/duration.ts';

/**
 * A leader is steady once its term has lasted for `for`, and the wait gives up after `within`. The wait is needed
 * because a returning manager may force an election, during which every docker command fails.
 */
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
 * Whether a manager knows no leader, or is in a later term. Reconnecting to the leader may take minutes. Until then
 * that manager serves no command, and with a later term it deposes the leader afterwards.
 */
function isAnyApart(swarm: Swarm, term: number): boolean {
  return swarm.managers().some(([, { raft }]) => raft.term > term || raft.leader === 0);
}

/**
 * Waits until the scheduled faults are over and the leader is steady. Faults without a duration are cleared too, but
 * only after the time limits of all properties, so that the repair cannot make a property hold.
 */
export function* untilRepaired({ swarm, faults }: Session): Fiber<void> {
  while (faults.isBusy) yield* sleepUntil(swarm.world.now + second);
  if (faults.schedule.faults.some(({ kind, duration }) => lasts(kind) && duration === undefined)) {
    yield* sleepUntil(swarm.world.now + faults.outlastingTime);
    clearFaults(swarm);
  }
  yield* untilSteadyLeader(swarm);
}
