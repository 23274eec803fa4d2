// Compares the outages of two runs, to learn whether a fault that only one of them has makes a difference.

import { shortOutage } from '../../lab/observe/outages/phases.ts';
import { second } from '../../simulation/model/duration.ts';
import { isSameCause, type WholeOutage } from './outage.ts';

/** Whether a report would say the same about both, apart from timing. */
export function isSameOutage(one: WholeOutage, other: WholeOutage): boolean {
  const figuresOf = ({ length }: WholeOutage): readonly (number | undefined)[] => {
    const own = length.withRepairs ?? length;
    return [
      own.isOver ? own.seconds : undefined,
      length.isOver ? length.seconds : undefined,
      length.repair?.seconds,
    ];
  };
  const [cause, otherCause] = [one, other].map((each) => each.causeWithRepairs ?? each.cause);
  const machinesOf = ({ length: { repair } }: WholeOutage) =>
    repair?.seconds === undefined ? '' : repair.machines.join();
  return (
    (cause && otherCause ? isSameCause(cause, otherCause) : cause === otherCause) &&
    machinesOf(one) === machinesOf(other) &&
    one.furtherCauses?.length === other.furtherCauses?.length &&
    one.data.length === other.data.length &&
    figuresOf(one).every((seconds, i) => isClose(seconds, figuresOf(other)[i]))
  );
}

/** Whether two times are about equal. Even a fault that is unrelated to an outage shifts its events a little. */
export function isClose(seconds: number | undefined, other: number | undefined): boolean {
  if (seconds === undefined || other === undefined) return seconds === other;
  return Math.abs(seconds - other) * second < shortOutage;
}
