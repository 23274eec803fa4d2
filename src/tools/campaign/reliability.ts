// Reruns a campaign's counterexample with other seeds, so that the report shows a failure that is likely to
// happen on real machines too. A counterexample is a fault schedule (which faults hit which machines, when
// and for how long) under which the user's test fails. The seed decides the timing and where tasks run.
//
// Shrinking (counterexample.ts) shortens the faults until the test only just fails with one seed. A real
// swarm is like another seed, so such short faults would seldom fail there. This file undoes as much of the
// shortening as other seeds need, counts the seeds that then fail, and finds out whether the leader matters.

import { quietPeriod } from '../../lab/observe/quiescence.ts';
import { delayedRaces, type FaultSchedule } from '../../lab/session/faults/schedule.ts';
import type { Odds } from '../diagnosis/diagnose.ts';
import type { TestDefinition } from '../run/check-test.ts';
import { canRepeat, reportBudgetOf } from '../run/rerun-limits.ts';
import {
  beginStep,
  type Counterexample,
  confirm,
  type MayContinue,
  type ShrunkCounterexample,
} from './counterexample.ts';
import { isEnough, Reruns } from './odds.ts';

/** How many failing seeds are repeated with another leader. */
const leaderSeeds = 5;

export interface ReliableCounterexample extends Counterexample {
  /** Makes further runs, which the beginning of a report need not wait for. */
  readonly countOdds: () => Promise<Reliability>;
}

interface Reliability {
  readonly odds: Odds | undefined;
  /** A sentence for the report, if the failure may depend on which manager leads. */
  readonly leaderNote: string | undefined;
}

/**
 * Chooses the shortest schedule that fails on every seed on which the longest schedule fails. The candidates
 * are `smallest` and the failing schedules that it was shrunk from, as far as they have the same kinds of
 * fault and the same targets. They are ordered from shortest to longest, and the choice never moves back.
 *
 * For example, a crash of worker2 was shrunk on seed 7 from 120s to 75s, 53s and finally 42s. The choice
 * starts at 42s. Seed 1 fails with 42s, so the choice stays. Seed 2 passes even with 120s, perhaps because
 * its election is short, so the choice stays again. Seed 3 passes with 42s but fails with 120s, so the
 * choice moves to the next candidate that fails on seed 3: 53s. If no later seed needs more, 53s is confirmed
 * on seed 7 with all properties monitored, and is then run on the other seeds to count how many fail. If
 * the confirmation does not fail in the same way, the result keeps 42s.
 */
export async function mostReliable(
  subject: TestDefinition,
  smallest: ShrunkCounterexample,
  mayContinue: MayContinue,
): Promise<ReliableCounterexample> {
  const { seed } = smallest.checked.run.session.beginning;
  const reruns = new Reruns({ ...subject, focus: smallest.focus }, smallest);
  const budget = reportBudgetOf(smallest.checked);
  const mayTry = beginStep(budget, mayContinue);
  let { schedule } = smallest;
  const candidates = [schedule, ...smallest.larger.filter((each) => faultsKey(each) === faultsKey(schedule))];
  // Without a choice, no rerun is needed before the odds.
  let [counted, failed] = [0, 0];
  for (const other of candidates.length > 1 ? reruns.seeds : []) {
    if (isEnough(counted, failed) || !(await mayTry())) break;
    const rerun = await reruns.run(schedule, other);
    if (rerun.seed !== other) break;
    if (rerun.outcome === 'skipped') continue;
    counted += 1;
    const fails = (candidate: FaultSchedule) => reruns.fails(candidate, other);
    if (!(await fails(schedule)) && !(await fails(candidates.at(-1) ?? schedule))) continue;
    for (schedule of candidates.slice(candidates.indexOf(schedule))) if (await fails(schedule)) break;
    failed += 1;
  }
  const longer =
    schedule === smallest.schedule
      ? undefined
      : await confirm({ ...subject, budget }, { ...smallest, seed, schedule });
  const chosen = longer ?? smallest;
  const countOdds = async (): Promise<Reliability> => {
    const odds = await reruns.odds(chosen.schedule, mayContinue);
    const mayTryLeader = odds !== undefined && canRepeat(chosen.checked) && (await mayContinue(0));
    const failing = [seed, ...reruns.knownToFail(chosen.schedule)];
    return { odds, leaderNote: mayTryLeader ? await leaderNote(chosen, failing, reruns) : undefined };
  };
  return { ...chosen, countOdds };
}

/** Equal for schedules whose faults have the same kinds and targets, whatever their times. */
function faultsKey({ faults }: FaultSchedule): string {
  return JSON.stringify(faults.map(({ kind, targets }) => [kind, targets]));
}

/**
 * Returns a sentence if a fault hit the leader and the failure may depend on that. To find out, it moves the
 * leadership to a manager that no fault targets, and reruns some failing seeds. If fewer than half of those
 * seeds still fail, the failure depends on the leader.
 * @param failing the failing seeds, starting with that of the counterexample
 */
async function leaderNote(
  { schedule, checked }: Counterexample,
  failing: readonly string[],
  reruns: Reruns,
): Promise<string | undefined> {
  const { leader } = checked.hits;
  if (leader === undefined) return undefined;
  const { swarm, faults, beginning } = checked.run.session;
  const targeted = schedule.faults.flatMap(({ targets }) => targets);
  const managers = swarm.machines.filter(({ role }) => role === 'manager').map(({ name }) => name);
  const manager = managers.find((name) => !targeted.includes(name));
  if (manager === undefined) return undefined;
  // Delay the faults, because a new leader needs time to settle. The comparison is valid only if the delayed
  // faults still fail without a change of leader.
  const delayed = {
    faults: schedule.faults.map((fault) => ({ ...fault, start: fault.start + quietPeriod })),
    until: (schedule.until ?? 0) + quietPeriod,
    races: delayedRaces(schedule, quietPeriod),
  };
  if (faults.isDuringWorkload || !(await reruns.fails(delayed, beginning.seed)))
    return `It may depend on who leads: ${leader} does here, and no other leader was tried.`;
  const seeds = failing.slice(0, leaderSeeds);
  let failed = 0;
  for (const each of seeds)
    if (await reruns.fails({ ...delayed, leaders: [{ manager, start: 0 }] }, each)) failed += 1;
  if (2 * failed >= seeds.length) return undefined;
  return `It depends on who leads: ${leader} does here. If ${manager} does, it fails in ${failed} of ${seeds.length} failing seeds.`;
}
