// Reads from a finished run what the fault search needs: when the workload (the user's script or scenario)
// was busy, and the facts about the run's faults that the overall verdict (sweep/judge.ts) depends on.

import { reactionTime } from '../../lab/properties/result.ts';
import { endOf, type ScheduledFault } from '../../lab/session/faults/schedule.ts';
import { isMutation } from '../../lab/session/plan/changes.ts';
import type { Session } from '../../lab/session/session.ts';
import { kindOf, usualName } from '../../simulation/faults/kinds.ts';
import type { CheckedRun } from '../run/check-test.ts';
import type { TestRun } from '../run/test.ts';
import type { RunOutcome } from '../sweep/outcome.ts';
import { areDefaults, type FaultOptions } from './fault-options.ts';

export function faultEvidence(
  { run }: CheckedRun,
  options: FaultOptions,
): Pick<RunOutcome, 'hasDefaultFaults' | 'listedKinds'> {
  if (areDefaults(options)) return { hasDefaultFaults: true };
  const injected = new Set(run.session.faults.schedule.faults.map(({ kind }) => kind));
  const entries = options.kinds?.map(kindOf).map((kind) => [usualName(kind), injected.has(kind)]);
  return entries === undefined ? {} : { listedKinds: Object.fromEntries(entries) };
}

/** For how long the workload ran after faults began, in microseconds. */
export function lengthOf({ session, workloadEnd }: TestRun): number {
  return workloadEnd - (session.faults.beganAt ?? workloadEnd);
}

/**
 * Sets `waitedForRepair` if the workload seems to have waited for a crashed machine: it took much longer than
 * usual, and ended only after the repair of a long crash of a machine other than its own.
 * @param usual the result of `lengthOf` for the run without faults
 */
export function withWaitForRepair(checked: CheckedRun, usual: number): CheckedRun {
  const { faults, swarm } = checked.run.session;
  const took = lengthOf(checked.run);
  const isAwaitedCrash = (fault: ScheduledFault): boolean =>
    fault.kind === 'crash' &&
    !fault.targets.includes(swarm.machines[0]?.name ?? '') &&
    (fault.duration ?? 0) >= faults.outlastingTime &&
    endOf(fault) < took;
  const hasWaited = took > usual + reactionTime && faults.schedule.faults.some(isAwaitedCrash);
  return hasWaited ? { ...checked, waitedForRepair: { took, usual } } : checked;
}

/** When the workload changed something, in microseconds since faults began. Only for a run without faults. */
export function commandTimes({ swarm, faults }: Session, length: number): readonly number[] {
  const times = swarm.world.journal
    .filter(({ input }) => (input.kind === 'fault' ? input.fault.kind !== 'rephase' : isMutation(input.body)))
    .map(({ at }) => at - (faults.beganAt ?? at));
  return [...new Set(times.filter((time) => time >= 0 && time <= length))];
}
