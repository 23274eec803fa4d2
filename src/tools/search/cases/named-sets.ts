// Lists the runs of a tolerance search, which finds out how many machines can fail before a property breaks.
// They correspond to levels 1, 2 and 5 of a campaign (../plan.ts). But the answer names each failing set of
// machines, so every set is run, even if it is equivalent to another. Shard files store these types and the
// names of these runs, so both must stay compatible.
//
// Sets fail once the workload (the user's script) has ended and the swarm is quiet, or "settled". If the
// workload calls `lab faults begin`, sets also fail at that line, and sets of one at each later "moment":
// just after a Raft commit, or after a container starts or stops.

import { groupsOf } from '../../../lab/base/groups.ts';
import { countSequences, countSets, sequencesOf, setsOf } from '../../../lab/base/subsets.ts';
import { scheduleText } from '../../../lab/session/faults/schedule.ts';
import { type FaultName, kindOf } from '../../../simulation/faults/kinds.ts';
import { type RunIdentity, runName } from '../../sweep/run-name.ts';
import { stepsText } from '../case.ts';
import { leadersFor } from './failure-sets.ts';
import type { Loss } from './losses.ts';
import type { Moment } from './moments.ts';

/** Machine names, or values of the label `by`, that fail. Sorted, or with `inTurn` in order of failure. */
export type FailureSet = readonly string[];

export interface NamedSets {
  readonly fault: FaultName;
  /** Set if a set's members fail one after the other. A fault that needs a repair then lasts `duration`. */
  readonly inTurn?: { readonly duration?: number };
  /** The machines, or values of the label `by`, from which the sets are formed. */
  readonly candidates: readonly string[];
  /** The size of the largest sets. */
  readonly upTo: number;
  readonly seeds: readonly SeedPlan[];
  /** Extra seeds that place the tasks worse. A stored shard may lack them. */
  readonly furtherPlacements?: readonly FurtherPlacement[];
}

export interface SeedPlan extends Machines {
  readonly seed: string;
  /** When a set fails while the workload runs, in microseconds since faults began. */
  readonly start: number;
  /** The moments at which each candidate also fails alone. Absent unless they are tried with this seed. */
  readonly moments?: readonly Moment[];
  /** The swarm once it is quiet. If a stored shard lacks it, all sets fail at `start`. */
  readonly settled?: SettledSwarm;
}

/** An extra seed that is tried only with `sets`, because it puts more tasks of a service on those sets. */
export interface FurtherPlacement extends SeedPlan {
  readonly sets: readonly FailureSet[];
}

interface Machines {
  /** The machines of each candidate, in the order of `candidates`. */
  readonly machines: readonly (readonly string[])[];
}

interface SettledSwarm extends Machines {
  /** The managers to try as the leader, beginning with the current leader. */
  readonly leaders: readonly string[];
  /** Whether the workload calls `lab faults begin`, so that sets also fail earlier, while it runs. */
  readonly isAfterWindow: boolean;
}

export interface PlannedRun extends RunIdentity {
  readonly name: string;
  /** The moment at which the set fails. Absent if it fails when faults begin, or in the quiet swarm. */
  readonly moment?: Moment;
  /** Whether the leader is among the machines that fail last. Absent unless the set is tried both ways. */
  readonly hitsLeader?: boolean;
}

/** All sets to try, smallest first. */
export function* setsIn({ candidates, upTo, inTurn }: NamedSets): Generator<FailureSet> {
  for (let size = 1; size <= upTo; size++) yield* (inTurn ? sequencesOf : setsOf)(candidates, size);
}

/**
 * The runs of one set. With each seed, the set fails when faults begin during the workload, at each recorded
 * moment (sets of one only), and in the quiet swarm under each choice of leader.
 */
export function runsOf(plan: NamedSets, set: FailureSet): readonly PlannedRun[] {
  const { seeds, inTurn, furtherPlacements = [] } = plan;
  const further = furtherPlacements.filter(({ sets }) => sets.some((other) => other.join() === set.join()));
  const timed = seeds.filter(({ settled }) => !inTurn && (settled?.isAfterWindow ?? true));
  return [
    ...timed.map((each) => timedRun(plan, set, each)),
    ...(set.length > 1 ? [] : timed).flatMap((each) =>
      (each.moments ?? []).map((moment) => ({ ...timedRun(plan, set, each, moment), moment })),
    ),
    ...[...seeds, ...further].flatMap((each, i) => settledRuns(plan, set, each, i)),
  ];
}

/** The sets as losses in a seed's quiet swarm, by size. Of a sequence only the first counts, as tasks then move. */
export function lossesIn(
  plan: NamedSets,
  seedPlan: SeedPlan,
): readonly (readonly (Loss & { readonly set: FailureSet })[])[] {
  const losses = Array.from(setsIn(plan.inTurn ? { ...plan, upTo: 1 } : plan), (set) => ({
    set,
    machines: set.flatMap((member) => machinesOf(plan, member, seedPlan.settled ?? seedPlan)),
    leader: undefined,
  }));
  return groupsOf(losses, ({ set }) => set.length);
}

function machinesOf({ candidates }: NamedSets, member: string, { machines }: Machines): readonly string[] {
  return machines[candidates.indexOf(member)] ?? [];
}

/** The run in which a set fails at a fixed time. If none of its machines is present then, it only waits. */
function timedRun(plan: NamedSets, set: FailureSet, seedPlan: SeedPlan, moment?: Moment): PlannedRun {
  const { seed, settled = seedPlan } = seedPlan;
  const { start } = moment ?? seedPlan;
  const targets = set.flatMap((member) => [
    ...machinesOf(plan, member, seedPlan),
    ...machinesOf(plan, member, settled).filter((name) => moment?.added?.includes(name)),
  ]);
  const faults = scheduleText(
    targets.length === 0
      ? { faults: [], until: start }
      : { faults: [{ kind: kindOf(plan.fault), targets, start }] },
  );
  return { seed, faults, name: runName({ seed, faults }) };
}

/**
 * The runs in which a set fails in the quiet swarm. In a sequence, the leader is varied only for the last
 * failure, because each earlier failure is the last one of a shorter sequence, which has its own runs.
 */
function settledRuns(
  plan: NamedSets,
  set: FailureSet,
  { seed, settled }: SeedPlan,
  seedIndex: number,
): readonly PlannedRun[] {
  if (settled === undefined) return [];
  const groups = set.map((member) => machinesOf(plan, member, settled));
  const failing = (plan.inTurn ? groups : [groups.flat()]).filter(({ length }) => length > 0);
  const steps = failing.map((targets) =>
    scheduleText({ faults: [{ kind: kindOf(plan.fault), targets, start: 0, ...plan.inTurn }] }),
  );
  const [last = [], earlier] = [failing.at(-1), steps.slice(0, -1)];
  // After earlier failures, vary the leader only if a manager fails last. `undefined` keeps the leader.
  const isVaried = earlier.length === 0 || last.some((name) => settled.leaders.includes(name));
  const leaders =
    isVaried && settled.leaders.length > 1 ? leadersFor(last, settled.leaders, seedIndex) : [undefined];
  return leaders.map((leader) => {
    const leadsAlready = leader === undefined || (earlier.length === 0 && leader === settled.leaders[0]);
    const faults = stepsText([
      ...earlier,
      ...(leadsAlready ? [] : [`lead ${leader}`]),
      steps.at(-1) ?? 'none',
    ]);
    const leaderChoice = leaders.length > 1 && { hitsLeader: last.includes(leader ?? '') };
    return { seed, faults, name: runName({ seed, faults }), ...leaderChoice };
  });
}

export function countAllSets({
  candidates,
  upTo,
  inTurn,
}: Pick<NamedSets, 'candidates' | 'upTo' | 'inTurn'>): number {
  let count = 0;
  for (let size = 1; size <= upTo; size++)
    count += (inTurn ? countSequences : countSets)(candidates.length, size);
  return count;
}

export function countMoments({ seeds }: NamedSets): number {
  return seeds.reduce((count, { moments = [] }) => count + moments.length, 0);
}

/** How many runs there are if no set is skipped, and no recovery comes near its time limit. */
export function countRuns(plan: NamedSets): number {
  let count = 0;
  for (const set of setsIn(plan)) count += runsOf(plan, set).length;
  return count;
}
