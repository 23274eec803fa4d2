// One run of a workload under random faults.

import { reactionTime } from '../../lab/properties/result.ts';
import type { FaultSource } from '../../lab/session/faults/injector.ts';
import { endOf, type ScheduledFault } from '../../lab/session/faults/schedule.ts';
import { isMutation } from '../../lab/session/plan/changes.ts';
import { kindOf, usualName } from '../../simulation/faults/kinds.ts';
import { type CheckedRun, checkSubject, type Subject } from '../run/check-test.ts';
import type { TestRun } from '../run/test.ts';
import type { RunOutcome } from '../sweep/outcome.ts';
import { withAimedRuns } from './aimed-runs.ts';
import { areDefaults, type FaultOptions } from './fault-options.ts';
import { type FaultWindow, type Round, randomRounds } from './fault-rounds.ts';
import { afterWorkload, fromRounds, type Rounds } from './fault-source.ts';
import { type SeedOutcome, seedOutcome } from './outcome.ts';
import { stratified } from './strata.ts';

export interface RoundChoice {
  /** Default: those of the seed. */
  readonly rounds?: readonly Round[] | undefined;
  /** Whether further rounds and runs meet the obligations that these leave open. Default: false. */
  readonly meetsObligations?: boolean;
}

export async function runUnderFaults(
  subject: Subject,
  seed: string,
  options: FaultOptions,
  choice: RoundChoice = {},
): Promise<CheckedRun> {
  const checked = await runRounds(subject, seed, options, choice);
  const isDone = checked.broken !== undefined || choice.meetsObligations !== true;
  return isDone ? checked : withAimedRuns(checked, subject, seed, options);
}

/**
 * A workload that calls `lab faults begin` first runs without faults. That shows how long it takes and when its
 * commands come with this seed, and that a failure in the second run is due to the faults.
 */
async function runRounds(
  subject: Subject,
  seed: string,
  options: FaultOptions,
  { rounds: given, meetsObligations }: RoundChoice,
): Promise<CheckedRun> {
  const rounds: Rounds = (maxPicks, session, window) =>
    given ?? stratified(seed, randomRounds(seed, options, maxPicks), session, options, window);
  const source = (window: FaultWindow) => fromRounds(rounds, options, window, meetsObligations);
  const unlessEarly: FaultSource = function* (injector, session) {
    if (!injector.isDuringWorkload) yield* source(afterWorkload)(injector, session);
  };
  const first = await checkSubject(subject, { seed, faults: unlessEarly });
  if (!first.run.session.faults.isDuringWorkload || first.broken !== undefined) return first;
  const window = windowOf(first.run);
  const second = await checkSubject(subject, { seed, faults: source(window) });
  const times = { took: windowOf(second.run).length, usual: window.length };
  return hasWaited(second.run, times.took, times.usual) ? { ...second, waitedForRepair: times } : second;
}

/** The run of one seed of a campaign. @param isFirst it also meets the obligations that its own faults leave open */
export async function runSeed(
  subject: Subject,
  seed: string,
  options: FaultOptions,
  isFirst: boolean,
): Promise<SeedOutcome> {
  const checked = await runUnderFaults(subject, seed, options, { meetsObligations: isFirst });
  return {
    ...seedOutcome(seed, checked),
    ...(areDefaults(options) && { hasDefaultFaults: true }),
    ...listedKindsIn(checked, options),
  };
}

export function listedKindsIn({ run }: CheckedRun, { kinds }: FaultOptions): Pick<RunOutcome, 'listedKinds'> {
  if (kinds === undefined) return {};
  const injected = new Set(run.session.faults.schedule.faults.map(({ kind }) => kind));
  const entries = kinds.map(kindOf).map((kind) => [usualName(kind), injected.has(kind)]);
  return { listedKinds: Object.fromEntries(entries) };
}

/** Whether a workload took much longer than usual, and outlived the long loss of a machine other than its own. */
function hasWaited({ session: { faults, swarm } }: TestRun, took: number, usual: number): boolean {
  const isSurvived = (fault: ScheduledFault): boolean =>
    fault.kind === 'crash' &&
    !fault.targets.includes(swarm.machines[0]?.name ?? '') &&
    (fault.duration ?? 0) >= faults.outlastingTime &&
    endOf(fault) < took;
  return took > usual + reactionTime && faults.schedule.faults.some(isSurvived);
}

function windowOf({ session: { faults, swarm }, workloadEnd }: TestRun): FaultWindow {
  const { beganAt = workloadEnd } = faults;
  const changes = swarm.world.journal.filter(
    ({ at, input }) =>
      at >= beganAt && at <= workloadEnd && (input.kind === 'fault' || isMutation(input.body)),
  );
  return { length: workloadEnd - beganAt, commands: [...new Set(changes.map(({ at }) => at - beganAt))] };
}
