// fast-check generators of swarms, services, faults and plans, exported by swarmlab/testing.

import fc from 'fast-check';
import { ScenarioFailure } from '../../lab/base/failure.ts';
import { optionOrAlias } from '../../lab/base/option-alias.ts';
import { quoted } from '../../lab/base/shell-words.ts';
import { type Seed, text } from '../../lab/base/validate.ts';
import type { Plan } from '../../lab/session/plan/plan.ts';
import { type ClusterRequest, clusterShape, withMachines } from '../../lab/setup/cluster.ts';
import { initialLayout } from '../../lab/setup/layout.ts';
import { sizeLimits } from '../../simulation/model/limits.ts';
import {
  checkFaultOptions,
  concurrentOf,
  defaultRounds,
  type FaultOptions,
} from '../../tools/campaign/fault-options.ts';
import {
  aims,
  type FaultPick,
  kindsOf,
  maxGap,
  maxLength,
  maxMoment,
  type Round,
} from '../../tools/campaign/fault-rounds.ts';
import { checkTargets, maxFaultsOf } from '../../tools/campaign/fault-targets.ts';
import { isRepairLine } from '../../tools/self-test/shrink-passes.ts';
import { faultLines } from './fault-lines.ts';
import type { ClusterOptions, PlanOptions, TestPlan } from './plan-options.ts';
import { checkPlanOptions } from './plan-options.ts';
import { clientOf, setupOf } from './plan-setup.ts';
import { hasClient } from './plan-subject.ts';
import type { Replay } from './replay.ts';
import { planOfReplay } from './replay.ts';

/** Whether a plan is a test under faults. One whose lines a user has written is not. */
export function hasGeneratedFaults(plan: TestPlan): boolean {
  return (plan.faults ?? plan.schedule) !== undefined || plan.lines.some(({ type }) => isRepairLine(type));
}

const lossPlans = new WeakMap<TestPlan, TestPlan>();

/** For a plan as `plans` has made it: the same setup, with only the faults that meet its obligations. */
export function lossPlanOf(plan: TestPlan): TestPlan | undefined {
  return lossPlans.get(plan);
}

/** Swarms of several sizes. */
export function clusters(given: ClusterOptions = {}): fc.Arbitrary<ClusterRequest> {
  // The options of `plans` are valid here too.
  checkPlanOptions('clusters', given);
  const { cluster, nodes } = given;
  if (cluster !== undefined) {
    if ((given.managers ?? given.workers ?? nodes) !== undefined)
      throw new ScenarioFailure('`cluster` is the whole swarm: remove `managers`, `workers` and `nodes`');
    clusterShape(cluster);
    return fc.constant(cluster);
  }
  const { managers, workers } = sizesOf(given);
  const sizes = fc.record({ managers: fc.constantFrom(...managers), workers: fc.constantFrom(...workers) });
  if (nodes === undefined) return sizes;
  clusterShape({ managers: Math.min(...managers), workers: Math.min(...workers), nodes });
  return sizes.map((size) => ({ ...size, nodes }));
}

/**
 * Command lines that create a service of this name, with random replicas, health check, update order and
 * published port.
 */
export function services(name: string): fc.Arbitrary<string> {
  text('services: name', name);
  return fc
    .record({
      replicas: fc.integer({ min: 1, max: 6 }),
      order: fc.constantFrom('stop-first', 'start-first'),
      isChecked: fc.boolean(),
      isPublished: fc.boolean(),
    })
    .map(({ replicas, order, isChecked, isPublished }) =>
      [
        `docker service create --name ${quoted(name)} --replicas ${replicas}`,
        ...(order === 'stop-first' ? [] : [`--update-order ${order}`]),
        ...(isChecked ? ['--health-cmd true --health-interval 2s'] : []),
        ...(isPublished ? ['--publish 80'] : []),
        'nginx',
      ].join(' '),
    );
}

/**
 * Command lines that inject at least one fault into a swarm. Each round is two lines: its faults, then their
 * repair.
 */
export function faults(cluster: ClusterRequest, given: FaultOptions = {}): fc.Arbitrary<readonly string[]> {
  const { machines } = clusterShape(cluster);
  checkFaultOptions('faults', given);
  if (machines.every(({ name }) => cluster.nodes?.[name]?.off === true))
    throw new ScenarioFailure('faults: every machine of the cluster is off, so no fault can be injected');
  if (given.targets?.includes('leader') && !machines.some(({ name }) => name === 'leader'))
    throw new ScenarioFailure(
      'faults: lines are written before a leader is known: for the target "leader", use plans()',
    );
  if (given.kinds?.includes('kill'))
    throw new ScenarioFailure(
      'faults: lines are written before any task runs: for the kind "kill", use plans()',
    );
  checkTargets(initialLayout(cluster), given);
  return roundsOf(machines.length, given).map((rounds) => faultLines(cluster, rounds, given));
}

/** Whole plans: a swarm, its setup, and at least one fault. */
export function plans(given: PlanOptions = {}): fc.Arbitrary<TestPlan> {
  checkPlanOptions('plans', given);
  const faultOptions = optionOrAlias('plans', given, 'faults', 'trouble') ?? {};
  const { replay, scenario } = given;
  const { lines, ...setup } = setupOf(given);
  if (replay !== undefined && 'lines' in replay) {
    if (Object.keys(setup).length > 0 || lines.some((line, i) => line !== (replay.lines[i] ?? line)))
      throw new ScenarioFailure(
        'plans.replay has another setup in its lines: change it there too, or remove the replay',
      );
    return fc.constant(planOfReplay(replay));
  }
  const workload = { ...setup, ...clientOf(given) };
  const planIn = (cluster: ClusterRequest, seed: Seed): TestPlan => {
    const machines = chosenMachines(given, cluster);
    return {
      ...planOf(
        scenario === undefined ? cluster : withMachines(scenario.cluster, machines ?? {}),
        seed,
        lines,
      ),
      ...workload,
      ...(setup.file !== undefined && machines && { machines }),
    };
  };
  if (replay !== undefined)
    return fc.noShrink(
      clusterOfReplay(replay, given).map((cluster) => ({
        ...planIn(cluster, replay.seed),
        schedule: replay.faults,
      })),
    );
  const { managers, workers } = sizesOf(given);
  const machines =
    given.cluster === undefined
      ? Math.max(...managers) + Math.max(...workers)
      : clusterShape(given.cluster).machines.length;
  // A workload may bring a larger swarm of its own.
  const own =
    scenario !== undefined
      ? clusterShape(scenario.cluster).machines.length
      : (setup.file ?? setup.project) === undefined
        ? 0
        : (concurrentOf(faultOptions) ?? 0);
  const parts = fc.record({
    cluster: clusters(given),
    seed: fc.nat(1_000_000).map(String),
    rounds: roundsOf(Math.max(machines, own), faultOptions),
  });
  const withLossPlan = <P extends TestPlan>(cluster: ClusterRequest, seed: Seed, plan: P): P => {
    const faults = { options: faultOptions, rounds: [], meetsObligations: true };
    if (!hasClient(plan)) lossPlans.set(plan, { ...planIn(cluster, seed), faults });
    return plan;
  };
  // Released programs read and extend the lines of a plan. So faults are lines, unless they depend on the run.
  const { targets, spare, by, kinds } = faultOptions;
  if (
    !kinds?.includes('kill') &&
    (targets ?? spare ?? by) === undefined &&
    Object.keys(workload).length === 0 &&
    !lines.some((line) => /\blab\s+faults\s+begin\b/.test(line))
  )
    return parts.map(({ cluster, seed, rounds }) =>
      withLossPlan(
        cluster,
        seed,
        planOf(cluster, seed, [...lines, ...faultLines(cluster, rounds, faultOptions)]),
      ),
    );
  // `holds` shrinks the schedule of such a plan itself.
  return fc.noShrink(
    parts.map(({ cluster, seed, rounds }) =>
      withLossPlan(cluster, seed, {
        ...planIn(cluster, seed),
        faults: { options: faultOptions, rounds },
        // fast-check would print the rounds before they are shrunk, and the source of each function.
        [fc.toStringMethod]: () => `the plan with seed ${seed}`,
      }),
    ),
  );
}

/** The parts of a generated cluster that the user has asked for; undefined if all are defaults. */
function chosenMachines(
  given: ClusterOptions,
  { managers, workers = 0 }: ClusterRequest,
): Partial<ClusterRequest> | undefined {
  if (given.cluster !== undefined) return { workers, ...given.cluster };
  const { nodes } = given;
  const chosen = {
    ...(given.managers && { managers }),
    ...(given.workers && { workers }),
    ...(nodes && { nodes }),
  };
  return Object.keys(chosen).length === 0 ? undefined : chosen;
}

function clusterOfReplay({ managers, workers }: Replay, given: PlanOptions): fc.Arbitrary<ClusterRequest> {
  if (given.cluster !== undefined) return clusters(given);
  if (managers === undefined || workers === undefined)
    throw new ScenarioFailure('plans.replay needs `managers` and `workers`: copy the line from the report');
  return clusters({ ...given, managers: [managers], workers: [workers] });
}

/** A plan whose lines run on the first manager, one after the other. */
export function planOf(cluster: ClusterRequest, seed: Seed, lines: readonly string[]): Plan {
  return planOfReplay({ seed, cluster, lines });
}

/** Rounds for any swarm of up to this many machines, so that the swarm and its faults shrink independently. */
function roundsOf(machines: number, given: FaultOptions): fc.Arbitrary<readonly Round[]> {
  const size = Math.min(machines, maxMachines);
  const pick = fc.record<FaultPick>({
    kind: fc.constantFrom(...kindsOf(given)),
    aim: fc.constantFrom(...aims),
    index: fc.nat(size - 1),
    gap: fc.nat(maxGap),
  });
  const round = fc.record<Round>({
    picks: oneTo(maxFaultsOf(size, given), pick),
    length: fc.nat(maxLength),
    // A bias to small numbers would leave out the middle of a workload.
    moment: fc.noBias(fc.nat(maxMoment)),
  });
  return oneTo(given.rounds ?? defaultRounds, round);
}

const maxMachines = sizeLimits.managers + sizeLimits.workers;

function oneTo<T>(maxLength: number, item: fc.Arbitrary<T>): fc.Arbitrary<readonly T[]> {
  // Without `size: 'max'` fast-check stays below a dozen items. With `minLength: 1` it could not shrink to
  // the first item alone.
  return fc.array(item, { maxLength, size: 'max' }).filter((items) => items.length > 0);
}

function sizesOf({
  managers = [3, 5],
  workers = [2, 3, 4, 5, 6],
}: ClusterOptions): Required<Pick<ClusterOptions, 'managers' | 'workers'>> {
  return { managers, workers };
}
