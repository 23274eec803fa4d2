// `plans`: the fast-check generator of whole tests. A plan has a swarm, a seed, a setup (command lines, a
// scenario, a file or a project) and rounds of faults. With the option `replay`, it generates one fixed plan.

import type { Arbitrary } from 'fast-check';
import * as fc from 'fast-check';
import { ScenarioFailure } from '../../lab/base/failure.ts';
import { distinctBy } from '../../lab/base/groups.ts';
import type { Seed } from '../../lab/base/validate.ts';
import {
  type ClusterRequest,
  clusterShape,
  defaultCluster,
  withEngine,
  withMachines,
} from '../../lab/setup/cluster.ts';
import { clusterWith } from '../../lab/setup/settings.ts';
import { isWholeProject } from '../../tools/project/load/files.ts';
import type { ChosenSwarm } from '../../tools/project/project.ts';
import type { FaultOptions } from '../../tools/search/fault-options.ts';
import { checkProgram } from '../client/options.ts';
import { fromPlanStream } from './chained-values.ts';
import { clusters, planOf, sizesOf } from './generators.ts';
import { planText, swarmOf, withFaultLines } from './plan-faults.ts';
import {
  type ClusterOptions,
  type PlanOptions,
  type PlanSwarm,
  readPlanOptions,
  type TestPlan,
  type WithOneSize,
} from './plan-options.ts';
import { type Setup, setupOf } from './plan-setup.ts';
import { isDeployedFirst } from './plan-subject.ts';
import { type LinesReplay, planOfReplay, type Replay } from './replay.ts';
import { roundsOf } from './rounds.ts';

/** Generates plans: a swarm, its setup, and at least one fault. `managers` and `workers` may each be one number. */
export function plans<Result = void>(given: WithOneSize<PlanOptions<Result>>): Arbitrary<TestPlan>;
/** Generates plans: a swarm, its setup, and at least one fault. */
export function plans<Result = void>(given?: PlanOptions<Result>): Arbitrary<TestPlan>;
export function plans(options: WithOneSize<PlanOptions> = {}): Arbitrary<TestPlan> {
  const given = readPlanOptions('plans', options);
  const faultOptions = given.faults ?? {};
  const setup = { ...clientOf(given), ...setupOf(given) };
  const { replay } = given;
  if (replay === undefined) return fromPlanStream(randomPlans(given, setup, faultOptions));
  if ('lines' in replay) return fc.constant(replayOfLines(replay, given, setup));
  return replayOfSchedule(replay, given, setup);
}

function randomPlans(given: PlanOptions, setup: Setup, faultOptions: FaultOptions): Arbitrary<TestPlan> {
  const parts = fc.record({
    cluster: clusters(given),
    seed: fc.nat(1_000_000).map(String),
    rounds: roundsOf(mostMachines(given, setup, faultOptions), faultOptions),
  });
  const { regressions } = given;
  const shared = {
    swarms: swarmsOf(given, setup),
    ...(regressions && { regressions }),
    [fc.toStringMethod]: planText,
  };
  // Write the faults as lines if possible: a user's own predicate reads them there, and relies on fast-check
  // to shrink them.
  if (isOnlyLines(setup) && !dependOnRun(faultOptions))
    return parts.map(({ cluster, seed, rounds }) => ({
      ...withFaultLines(planIn(cluster, seed, given, setup), { options: faultOptions, rounds }),
      ...shared,
    }));
  return fc.noShrink(parts).map(({ cluster, seed, rounds }) => ({
    ...planIn(cluster, seed, given, setup),
    faults: { options: faultOptions, rounds },
    ...shared,
  }));
}

/** All swarms that the options allow, smallest first and without duplicates. Shrinking tries them. */
function swarmsOf(given: PlanOptions, setup: Setup): readonly PlanSwarm[] {
  const { managers, workers } = sizesOf(given);
  const { cluster, nodes } = given;
  const all = managers
    .flatMap((each) => workers.map((others) => ({ managers: each, workers: others })))
    .sort((a, b) => a.managers + a.workers - b.managers - b.workers || a.managers - b.managers)
    .map((size) => swarmOf(planIn(cluster ?? { ...size, ...(nodes && { nodes }) }, '1', given, setup)));
  return distinctBy(all, (each) => JSON.stringify(each));
}

function isOnlyLines(setup: Setup): boolean {
  return Object.keys(setup).every((key) => key === 'lines');
}

/** Whether the machines that the faults hit are known only once the swarm runs. */
function dependOnRun({ targets, spare, by, kinds = [] }: FaultOptions): boolean {
  return kinds.includes('kill') || (targets ?? spare ?? by) !== undefined;
}

/** The number of machines in the largest swarm that the options allow. */
function mostMachines(given: PlanOptions, { file, project }: Setup, options: FaultOptions): number {
  const { managers, workers } = sizesOf(given);
  const sizeOf = (cluster: ClusterRequest): number => clusterShape(cluster).machines.length;
  const largest = given.cluster ?? { managers: Math.max(...managers), workers: Math.max(...workers) };
  const generated = sizeOf(clusterWith(largest, given.set ?? []));
  if (given.scenario?.cluster !== undefined) return Math.max(generated, sizeOf(given.scenario.cluster));
  // A file may bring a swarm of any size.
  if ((file ?? project) !== undefined) return Math.max(generated, options.concurrent ?? 0);
  return generated;
}

/**
 * Builds a plan without faults. A workload with its own swarm takes from `generated` only the parts for which
 * the user has given options.
 */
function planIn(
  generated: ClusterRequest,
  seed: Seed,
  given: PlanOptions,
  { lines, ...workload }: Setup,
): TestPlan {
  const machines = chosenMachines(given, generated);
  const planOn = (base: ClusterRequest): TestPlan => ({
    ...planOf(withEngine(withMachines(base, machines ?? {}), given.engine), seed, lines),
    ...workload,
  });
  if (isDeployedFirst(workload)) {
    const plan = planOn(defaultCluster);
    return { ...plan, projectSwarm: projectSwarmOf(given, plan.cluster, machines) };
  }
  const plan = planOn(given.scenario?.cluster ?? generated);
  return workload.file === undefined || machines === undefined ? plan : { ...plan, machines };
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

/** With `cluster` or `nodes`, the project runs on exactly that swarm. Otherwise only its size may be chosen. */
function projectSwarmOf(
  given: ClusterOptions,
  cluster: ClusterRequest,
  size: ChosenSwarm['size'],
): ChosenSwarm {
  if ((given.cluster ?? given.nodes) !== undefined) return { cluster };
  return size === undefined ? {} : { size };
}

/** Whether the option `file` names a single stack file, and not a whole project or a workload. */
function isOfStackFile({ file }: PlanOptions, { project }: Setup): boolean {
  return file !== undefined && file === project && !isWholeProject(file);
}

function replayOfLines(replay: LinesReplay, given: PlanOptions, setup: Setup): TestPlan {
  // Only the replay's lines run, so they must agree with the setup. Accept a setup of command lines or a
  // stack file, if the replay starts with the setup's lines. The replay may end before the setup does.
  const fitsInLines = isOnlyLines(setup) || (isOfStackFile(given, setup) && setup.scenario === undefined);
  if (fitsInLines && setup.lines.every((line, i) => line === (replay.lines[i] ?? line)))
    return planOfReplay(replay);
  throw new ScenarioFailure(
    'plans.replay has another setup in its lines: change it there too, or remove the replay',
  );
}

function replayOfSchedule(replay: Replay, given: PlanOptions, setup: Setup): Arbitrary<TestPlan> {
  const { seed, managers, workers, faults: schedule } = replay;
  const needsSize = given.cluster === undefined && !isDeployedFirst(setup);
  if (needsSize && (managers === undefined || workers === undefined))
    throw new ScenarioFailure('plans.replay needs `managers` and `workers`: copy the line from the report');
  // Use at least the smallest size that the option allows. Shrinking never goes below that size, so a replay with a
  // smaller one means that the user has since enlarged the swarm as a fix.
  const sizeOf = (replayed: number, stated: readonly number[] = [0]) => [
    Math.max(replayed, Math.min(...stated)),
  ];
  const size = {
    ...(managers !== undefined && { managers: sizeOf(managers, given.managers) }),
    ...(workers !== undefined && { workers: sizeOf(workers, given.workers) }),
  };
  const optionsWithSize = given.cluster === undefined ? { ...given, ...size } : given;
  return fc.noShrink(clusters(optionsWithSize)).map((cluster) => ({
    ...planIn(cluster, seed, given, setup),
    schedule,
    [fc.toStringMethod]: planText,
  }));
}

/**
 * The members of a plan that describe its client; undefined if it has none.
 * @throws ScenarioFailure if there are two clients, or settings without a client
 */
function clientOf(given: PlanOptions): Partial<TestPlan> | undefined {
  const { client, program, speed, timeout, backToBack } = given;
  const settings = {
    ...(speed !== undefined && { speed }),
    ...(timeout !== undefined && { timeout }),
    ...(backToBack !== undefined && { backToBack }),
  };
  if (client !== undefined && program !== undefined)
    throw new ScenarioFailure('plans: `program` takes the place of `client`: remove one of them');
  if (client !== undefined) return { client, ...settings };
  if (program !== undefined) {
    checkProgram(program, settings, (key) => `\`${key}\``);
    return { program, ...settings };
  }
  const [unused] = Object.keys(settings);
  if (unused === undefined) return undefined;
  throw new ScenarioFailure(`plans.${unused} needs \`client\` or \`program\`: add one, or remove it`);
}
