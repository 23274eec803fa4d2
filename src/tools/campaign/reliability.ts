// Reruns a campaign's counterexample with other seeds, so that the report shows a failure that is likely to
// happen on real machines too. A counterexample is a fault schedule (which faults hit which machines, when
// and for how long) under which the user's test fails. The seed decides the timing and where tasks run.
//
// Shrinking (counterexample.ts) shortens the faults until the test only just fails with one seed. A real
// swarm is like another seed, so such short faults would seldom fail there. This file undoes as much of the
// shortening as other seeds need, and describes how often the test then fails and what that depends on.

import { count } from '../../lab/base/wording.ts';
import { quietPeriod } from '../../lab/observe/quiescence.ts';
import { runningContainersOn } from '../../lab/observe/running.ts';
import { isSameFailure } from '../../lab/properties/failure.ts';
import { fromSchedule } from '../../lab/session/faults/injector.ts';
import { delayedRaces, type FaultSchedule, scheduleText } from '../../lab/session/faults/schedule.ts';
import type { Session } from '../../lab/session/session.ts';
import type { TargetedFault } from '../../simulation/faults/inject.ts';
import { checkDefinition, type TestDefinition } from '../run/check-test.ts';
import { eventLimitOf } from '../run/event-limit.ts';
import {
  type Counterexample,
  confirm,
  type MayContinue,
  only,
  type ShrunkCounterexample,
} from './counterexample.ts';

const maxOtherSeeds = 20;
/** The maximum number of failing seeds that are rerun with a different leader. */
const maxLeaderSeeds = 5;

export interface ReliableCounterexample extends Counterexample {
  /** Sentences for the report: how many other seeds fail, and what the failure depends on. */
  readonly reliability: readonly string[];
}

/** The result of running the test with one schedule and one seed. */
interface Rerun {
  /** The seed that the run really used. A recorded workload ignores the requested seed. */
  readonly seed: string;
  /** Whether the run failed in the same way as the counterexample. */
  readonly fails: boolean;
  /** What ran on the target machines when the faults began, such as `worker2 runs db`. */
  readonly placements: ReadonlySet<string>;
  /** The first target that was the leader when its fault began. Undefined if no fault hit the leader. */
  readonly leader: string | undefined;
}

/**
 * Chooses the shortest schedule that fails on every seed on which the longest schedule fails. The candidates
 * are `smallest` and the failing schedules that it was shrunk from, as far as they have the same kinds of
 * fault and the same targets. They are ordered from shortest to longest, and the choice never moves back.
 *
 * For example, a crash of worker2 was shrunk on seed 7 from 120s to 75s, 53s and finally 42s. The choice
 * starts at 42s. Seed 1 fails with 42s, so the choice stays. Seed 2 passes even with 120s, perhaps because
 * worker2 runs no task there, so the choice stays again. Seed 3 passes with 42s but fails with 120s, so the
 * choice moves to the next candidate that fails on seed 3: 53s. If no later seed needs more, 53s is confirmed
 * on seed 7 with all properties monitored, and is then run on all 20 other seeds to count how many fail. If
 * the confirmation does not fail in the same way, the result keeps 42s.
 */
export async function mostReliable(
  subject: TestDefinition,
  smallest: ShrunkCounterexample,
  mayContinue: MayContinue,
): Promise<ReliableCounterexample> {
  const { seed } = smallest.checked.run.session.beginning;
  const reruns = new Reruns(subject, smallest);
  let { schedule } = smallest;
  const candidates = [schedule, ...smallest.larger.filter((each) => faultsKey(each) === faultsKey(schedule))];
  const seedPool = Array.from({ length: maxOtherSeeds + 1 }, (_, i) => String(i + 1));
  const seeds: string[] = [];
  for (const other of seedPool.filter((each) => each !== seed).slice(0, maxOtherSeeds)) {
    if (!(await mayContinue(reruns.events))) break;
    const fails = async (candidate: FaultSchedule) => (await reruns.run(candidate, other)).fails;
    if ((await reruns.run(schedule, other)).seed !== other)
      return { ...smallest, reliability: ['The workload is a recording, so it has no other seeds.'] };
    seeds.push(other);
    if ((await fails(schedule)) || !(await fails(candidates.at(-1) ?? schedule))) continue;
    for (schedule of candidates.slice(candidates.indexOf(schedule))) if (await fails(schedule)) break;
  }
  const longer =
    schedule === smallest.schedule ? undefined : await confirm(subject, { ...smallest, seed, schedule });
  const chosen = longer ?? smallest;
  const results: Rerun[] = [];
  for (const other of seeds) {
    if (reruns.has(chosen.schedule, other) || (await mayContinue(reruns.events)))
      results.push(await reruns.run(chosen.schedule, other));
  }
  if (results.length === 0) return { ...chosen, reliability: ['It was not tried with other seeds.'] };
  const original = await reruns.run(chosen.schedule, seed);
  const failing = results.filter(({ fails }) => fails);
  const reliability = [
    `It fails in ${failing.length} of ${count(results.length, 'other seed')}.`,
    ...placementSentence(original, results),
    ...((await mayContinue(reruns.events))
      ? await leaderSentence(chosen, [original, ...failing], reruns)
      : []),
  ];
  return { ...chosen, reliability };
}

/** Equal for schedules whose faults have the same kinds and targets, whatever their times. */
function faultsKey({ faults }: FaultSchedule): string {
  return JSON.stringify(faults.map(({ kind, targets }) => [kind, targets]));
}

function cacheKey(schedule: FaultSchedule, seed: string): string {
  return `${seed} ${scheduleText(schedule)}`;
}

/** Runs the test of a counterexample with other schedules and seeds, and caches the results. */
class Reruns {
  readonly #subject: TestDefinition;
  readonly #counterexample: ShrunkCounterexample;
  readonly #cache = new Map<string, Rerun>();
  /** The number of events that all reruns have simulated so far, for `mayContinue`. */
  events = 0;

  constructor(subject: TestDefinition, counterexample: ShrunkCounterexample) {
    // Keep going after a failure of the workload, which could otherwise hide the counterexample's failure.
    this.#subject = { ...subject, keepsGoing: true };
    this.#counterexample = counterexample;
  }

  has(schedule: FaultSchedule, seed: string): boolean {
    return this.#cache.has(cacheKey(schedule, seed));
  }

  async run(schedule: FaultSchedule, seed: string): Promise<Rerun> {
    const key = cacheKey(schedule, seed);
    const rerun = this.#cache.get(key) ?? (await this.#simulate(schedule, seed));
    this.#cache.set(key, rerun);
    return rerun;
  }

  async #simulate(schedule: FaultSchedule, seed: string): Promise<Rerun> {
    const { failure, checked, focus } = this.#counterexample;
    const placements = new Set<string>();
    let leader: string | undefined;
    const onSession = (session: Session): void => {
      session.properties.isMonitored = only(focus);
      session.faults.beforeFault = (fault) => {
        for (const text of placementsHit(session, fault, failure.subject)) placements.add(text);
        leader ??= fault.targets.find((name) => name === session.swarm.leader());
      };
    };
    const { run, workloadFailure } = await checkDefinition(
      this.#subject,
      { seed, faults: fromSchedule(schedule, { mayMiss: true }) },
      { ...eventLimitOf(checked), onSession },
    );
    const { properties, beginning, swarm } = run.session;
    this.events += swarm.world.handled;
    const fails = [workloadFailure, ...properties.failures].some((each) => isSameFailure(each, failure));
    return { seed: beginning.seed, fails, placements, leader };
  }
}

/**
 * Describes the tasks on the targets of a fault. Two tasks of web on worker1 give `worker1 runs web` and
 * `worker1 runs at least 2 tasks of web`.
 * @param subject the subject of the failure. If it is a service, only tasks of that service are described
 */
function placementsHit({ swarm }: Session, { targets }: TargetedFault, subject: string): readonly string[] {
  const isService = swarm.state()?.findByName('service', subject) !== undefined;
  return targets.flatMap((machine) => {
    const services = runningContainersOn(swarm.world, machine)
      .map(({ task }) => task.serviceAnnotations.name)
      .filter((name) => !isService || name === subject);
    return services.map((name, i) => {
      const number = services.slice(0, i + 1).filter((other) => other === name).length;
      return `${machine} runs ${number === 1 ? name : `at least ${number} tasks of ${name}`}`;
    });
  });
}

/**
 * Returns a sentence if the failure depends on where a task runs. A placement of the original run qualifies
 * if every failing seed has it, some seed lacks it, and about half or more of the seeds that have it fail.
 * For example, `worker2 runs db` qualifies if it is true in 7 of 20 seeds, 6 of those fail, and no other seed
 * fails. If several placements qualify, the sentence names the rarest.
 */
function placementSentence(original: Rerun, others: readonly Rerun[]): readonly string[] {
  const failed = others.filter(({ fails }) => fails).length;
  const [needed] = [...original.placements]
    .map((text) => ({ text, seeds: others.filter(({ placements }) => placements.has(text)) }))
    .filter(({ seeds }) => seeds.filter(({ fails }) => fails).length === failed)
    .filter(({ seeds }) => seeds.length < others.length && seeds.length <= 2 * failed + 1)
    .sort((one, other) => one.seeds.length - other.seeds.length);
  if (needed === undefined) return [];
  const { text, seeds } = needed;
  return [
    `It depends on where a task runs: it fails only if ${text}, as it does in ${seeds.length} of them.`,
  ];
}

/**
 * Returns a sentence if a fault hit the leader and the failure may depend on that. To find out, it moves the
 * leadership to a manager that no fault targets, and reruns some failing seeds. If fewer than half of those
 * seeds still fail, the failure depends on the leader.
 * @param failing the failing reruns, starting with the rerun of the counterexample's original seed
 */
async function leaderSentence(
  { schedule, checked }: Counterexample,
  failing: readonly Rerun[],
  reruns: Reruns,
): Promise<readonly string[]> {
  const { leader, seed = '' } = failing[0] ?? {};
  if (leader === undefined) return [];
  const { swarm, faults } = checked.run.session;
  const targeted = schedule.faults.flatMap(({ targets }) => targets);
  const managers = swarm.machines.filter(({ role }) => role === 'manager').map(({ name }) => name);
  const manager = managers.find((name) => !targeted.includes(name));
  if (manager === undefined) return [];
  // Delay the faults, because a new leader needs time to settle. The comparison is valid only if the delayed
  // faults still fail without a change of leader.
  const delayed = {
    faults: schedule.faults.map((fault) => ({ ...fault, start: fault.start + quietPeriod })),
    until: (schedule.until ?? 0) + quietPeriod,
    races: delayedRaces(schedule, quietPeriod),
  };
  if (faults.isDuringWorkload || !(await reruns.run(delayed, seed)).fails)
    return [`It may depend on who leads: ${leader} does here, and no other leader was tried.`];
  const seeds = failing.slice(0, maxLeaderSeeds).map((each) => each.seed);
  let failed = 0;
  for (const each of seeds)
    if ((await reruns.run({ ...delayed, leaders: [{ manager, start: 0 }] }, each)).fails) failed += 1;
  if (2 * failed >= seeds.length) return [];
  return [
    `It depends on who leads: ${leader} does here. If ${manager} does, it fails in ${failed} of ${seeds.length} of those seeds.`,
  ];
}
