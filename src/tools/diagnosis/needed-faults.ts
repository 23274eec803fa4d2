// Finds the faults of a given schedule, as in `run --faults`, that an outage needs. The test runs again without each
// of them, the latest first. A fault is not needed if the outage then has the same start, cause and length.

import { shortOutage } from '../../lab/observe/outages/phases.ts';
import { isSameFailure } from '../../lab/properties/failure.ts';
import { fromSchedule } from '../../lab/session/faults/injector.ts';
import type { ScheduledFault } from '../../lab/session/faults/schedule.ts';
import { second } from '../../simulation/model/duration.ts';
import { checkDefinition, type TestDefinition } from '../run/check-test.ts';
import { eventLimitOf } from '../run/event-limit.ts';
import type { CheckedFailure } from './diagnose.ts';
import { isSameCause, type WholeOutage, wholeOutage } from './outage.ts';

/** Each fault costs at least one more run, so a long schedule or a long run keeps its earlier faults. */
const maxFaults = 6;
const maxEvents = 200_000;

/** Undefined for a failure without an outage. */
export async function neededFaults(
  subject: TestDefinition,
  { checked, failure, outage }: CheckedFailure,
): Promise<readonly ScheduledFault[] | undefined> {
  if (outage === undefined) return undefined;
  const { beginning, faults, swarm } = checked.run.session;
  const hasSameOutage = async (kept: readonly ScheduledFault[]): Promise<boolean> => {
    const again = await checkDefinition(
      { ...subject, ...eventLimitOf(checked) },
      { seed: beginning.seed, faults: fromSchedule({ ...faults.schedule, faults: kept }, { mayMiss: true }) },
      { hasStory: false, stopsWhen: (session) => session.swarm.world.now > failure.at + shortOutage },
    );
    const same = again.run.session.properties.failures.find((each) => isSameFailure(each, failure));
    if (same === undefined || !isClose(same.at / second, failure.at / second)) return false;
    const other = await wholeOutage(subject, again, same);
    return other !== undefined && isSameOutage(outage, other);
  };
  const affordable = Math.min(maxFaults, Math.floor(maxEvents / swarm.world.handled));
  let needed = faults.schedule.faults;
  for (const fault of needed.toReversed().slice(0, affordable)) {
    const others = needed.filter((each) => each !== fault);
    if (await hasSameOutage(others)) needed = others;
  }
  return needed;
}

/** Whether a report would say the same about both, apart from timing. */
function isSameOutage(one: WholeOutage, other: WholeOutage): boolean {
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

/** A fault that has nothing to do with an outage still shifts its events a little. */
function isClose(seconds: number | undefined, other: number | undefined): boolean {
  if (seconds === undefined || other === undefined) return seconds === other;
  return Math.abs(seconds - other) * second < shortOutage;
}
