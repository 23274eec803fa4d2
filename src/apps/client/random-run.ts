// Runs a Docker client once under random faults, which come in rounds: groups of faults (`picks`) that are
// repaired together. In half of the runs, the first round begins at one of the client's requests.

import { type FaultSource, fromSchedule } from '../../lab/session/faults/injector.ts';
import type { RequestPlace } from '../../lab/session/faults/request-place.ts';
import { emptySchedule } from '../../lab/session/faults/schedule.ts';
import { Streams } from '../../simulation/sim/random.ts';
import { type CheckedRun, checkDefinition, type TestDefinition } from '../../tools/run/check-test.ts';
import type { FaultOptions } from '../../tools/search/fault-options.ts';
import { tryHarmfulSides } from '../../tools/search/harmful-sides.ts';
import { type Round, randomRounds } from '../../tools/search/random/rounds.ts';
import { runUnderFaults, windowOf } from '../../tools/search/random/run.ts';
import { fromRounds } from '../../tools/search/random/source.ts';
import { isWrite, nameOf, placesAmong } from './places.ts';
import { requireTestable } from './untestable.ts';

export interface ClientTest {
  readonly subject: TestDefinition;
  readonly seed: string;
  readonly faults: FaultOptions;
  /** Whether time follows the wall clock, so that no two runs are quite the same. */
  readonly isPaced: boolean;
}

/**
 * @param fixedRounds the rounds of faults. Default: those of the seed
 * @throws UntestableClient
 */
export async function runClientUnderFaults(
  test: ClientTest,
  fixedRounds?: readonly Round[],
): Promise<CheckedRun> {
  return requireTestable(await runRounds(test, fixedRounds));
}

async function runRounds(
  { subject, seed, faults: options, isPaced }: ClientTest,
  fixedRounds?: readonly Round[],
): Promise<CheckedRun> {
  const random = new Streams(seed, () => {}).stream('request');
  if (random.draw(2) === 0) return await runUnderFaults(subject, seed, options, { rounds: fixedRounds });
  const baseline = await checkDefinition(subject, { seed, faults: fromSchedule(emptySchedule) });
  if (baseline.broken !== undefined) return baseline;
  const { chosen } = placesAmong(baseline.run.session.faults.requests.seen);
  const writes = chosen.filter(isWrite);
  const isAfterWrite = writes.length > 0 && random.draw(2) === 0;
  const candidates = isAfterWrite ? writes : chosen;
  const request = candidates[random.draw(candidates.length || 1)];
  if (request === undefined)
    return await runUnderFaults(subject, seed, options, { rounds: fixedRounds, window: windowOf(baseline) });
  const when = isAfterWrite || random.draw(2) === 0 ? 'after' : 'before';
  const place: RequestPlace = { ...nameOf(request, isPaced), when };
  const rounds = (maxPicks: number): readonly Round[] =>
    (fixedRounds ?? randomRounds(seed, options, maxPicks)).map((round, i) => ({
      ...round,
      // Aim the first fault at the leader, because a worker takes no part in a request.
      picks: round.picks.map((pick, j) => (i + j === 0 ? { ...pick, aim: 'leader' } : pick)),
      // Start the round as early as possible, which for the first round is at the request.
      moment: 0,
    }));
  const faults: FaultSource = function* (injector, session) {
    // If the client does not send the request in this run, the faults begin after the client has ended.
    yield* injector.requests.waitFor(place);
    yield* fromRounds(rounds, options, { length: 0, commands: [injector.elapsed] })(injector, session);
  };
  return await tryHarmfulSides(subject, await checkDefinition(subject, { seed, faults }));
}
