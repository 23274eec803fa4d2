// One run of a workload under random faults.

import type { FaultSource } from '../../lab/session/faults/injector.ts';
import { isMutation } from '../../lab/session/plan/changes.ts';
import { type CheckedRun, checkSubject, type Subject } from '../run/check-test.ts';
import type { TestRun } from '../run/test.ts';
import type { FaultOptions } from './fault-options.ts';
import { type FaultWindow, type Round, randomRounds } from './fault-rounds.ts';
import { afterWorkload, fromRounds, type Rounds } from './fault-source.ts';
import { stratified } from './strata.ts';

/**
 * A workload that calls `lab faults begin` first runs without faults. That shows how long it takes and when its
 * commands come with this seed, and that a failure in the second run is due to the faults.
 * @param given the rounds of faults. Default: those of the seed
 */
export async function runUnderFaults(
  subject: Subject,
  seed: string,
  options: FaultOptions,
  given?: readonly Round[],
): Promise<CheckedRun> {
  const rounds: Rounds = (maxPicks, session) =>
    given ?? stratified(seed, randomRounds(seed, options, maxPicks), session, options);
  const unlessEarly: FaultSource = function* (injector, session) {
    if (!injector.isDuringWorkload) yield* fromRounds(rounds, options, afterWorkload)(injector, session);
  };
  const first = await checkSubject(subject, { seed, faults: unlessEarly });
  if (!first.run.session.faults.isDuringWorkload || first.broken !== undefined) return first;
  return await checkSubject(subject, { seed, faults: fromRounds(rounds, options, windowOf(first.run)) });
}

function windowOf({ session: { faults, swarm }, workloadEnd }: TestRun): FaultWindow {
  const { beganAt = workloadEnd } = faults;
  const changes = swarm.world.journal.filter(
    ({ at, input }) =>
      at >= beganAt && at <= workloadEnd && (input.kind === 'fault' || isMutation(input.body)),
  );
  return { length: workloadEnd - beganAt, commands: [...new Set(changes.map(({ at }) => at - beganAt))] };
}
