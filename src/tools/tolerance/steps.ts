// A run as steps, each of which begins when the swarm is quiet: another leader takes over, or some machines fail.
// Its times are known only once it has been made.

import { Quiescence } from '../../lab/observe/quiescence.ts';
import { fromSchedule } from '../../lab/session/faults/injector.ts';
import { parseSchedule } from '../../lab/session/faults/schedule.ts';
import type { Session } from '../../lab/session/session.ts';
import { type Fiber, sleepUntil } from '../../simulation/engine/fiber.ts';
import { canHandOver } from '../../simulation/faults/actions.ts';
import { minute, second } from '../../simulation/model/duration.ts';

const then = 'then ';

/** @param steps each a fault schedule that starts at 0s */
export function stepsText(steps: readonly string[]): string {
  return steps.map((step) => then + step).join(' ');
}

/** @returns undefined for an ordinary schedule */
export function readSteps(text: string): readonly string[] | undefined {
  return text.startsWith(then) ? text.slice(then.length).split(` ${then}`) : undefined;
}

/** In a swarm that keeps changing, the next step comes after it has made no progress for this long. */
const settlingLimit = 5 * minute;

/** Waits until the workload has ended and the swarm is quiet, at a whole second since faults began. */
export function* settle({ swarm, faults }: Session): Fiber<void> {
  yield* sleepUntil(Number.POSITIVE_INFINITY, () => faults.isWorkloadOver);
  const quiescence = new Quiescence(swarm, swarm.world.now);
  while (!quiescence.isReached() && quiescence.withoutProgressFor < settlingLimit)
    yield* sleepUntil(swarm.world.now + second - (faults.elapsed % second));
  // So does the injector before a fault.
  swarm.advance(0);
}

/** A machine that the workload has off is as good as lost, and a manager that cannot lead does not. */
export function playStep(session: Session, step: string): Fiber<void> {
  const { faults, leaders = [], slowJoinsAt } = parseSchedule('a step', step);
  const start = session.faults.elapsed;
  const schedule = {
    faults: faults.map((fault) => ({ ...fault, start })),
    ...(slowJoinsAt !== undefined && { slowJoinsAt: start }),
    leaders: leaders.flatMap(({ manager }) =>
      canHandOver(session.swarm, manager) ? { manager, start } : [],
    ),
  };
  return fromSchedule(schedule, { mayMiss: true })(session.faults, session);
}
