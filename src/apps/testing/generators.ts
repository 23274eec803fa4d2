// fast-check generators of swarms, services, faults and plans, exported by swarmlab/testing.

import fc from 'fast-check';
import { type ClusterRequest, clusterShape } from '../../lab/api/cluster.ts';
import { ScenarioFailure } from '../../lab/base/failure.ts';
import { optionOrAlias } from '../../lab/base/option-alias.ts';
import { quoted } from '../../lab/base/shell-words.ts';
import {
  boolean,
  callback,
  seed as checkSeed,
  isRecord,
  list,
  options,
  type Seed,
  text,
} from '../../lab/base/validate.ts';
import { initialLayout } from '../../lab/session/faults/layout.ts';
import { parseSchedule } from '../../lab/session/faults/schedule.ts';
import type { Plan } from '../../lab/session/plan/plan.ts';
import { sizeLimits } from '../../simulation/model/limits.ts';
import {
  checkFaultOptions,
  choices,
  concurrentOf,
  defaultRounds,
  type FaultOptions,
  wholeNumber,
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
import {
  type Client,
  type ClientOptions,
  checkSpeed,
  type Program,
  realTime,
} from '../../tools/run/client.ts';
import { isRepairLine } from '../../tools/self-test/shrink-passes.ts';
import { checkProgram } from '../client/options.ts';
import { faultLines } from './fault-lines.ts';

export interface ClusterOptions {
  /** Numbers of managers to pick from. Default: 3 or 5. */
  readonly managers?: readonly number[];
  /** Numbers of workers to pick from. Default: 2 to 6. */
  readonly workers?: readonly number[];
  /** Labels, resources and other settings, by machine. The smallest swarm must have these machines. */
  readonly nodes?: NonNullable<ClusterRequest['nodes']>;
  /** One fixed swarm, in place of the options above, such as the `cluster` of `readRealSwarm`. */
  readonly cluster?: ClusterRequest;
}

export interface PlanOptions extends ClusterOptions, ClientOptions {
  /** Command lines that run before the first fault, one after the other. They can read the files of the current folder. */
  readonly setup?: readonly string[];
  /** @deprecated Use `setup`. */
  readonly begin?: readonly string[];
  /**
   * A file of the project. A stack file is deployed after `setup`, under the name of the file. A script, scenario,
   * plan or saved session takes the place of `setup`.
   */
  readonly file?: string;
  /** A function that talks to the swarm through the Docker Engine API, after the setup. Faults begin when it starts. */
  readonly client?: Client;
  /** A program of this computer, in place of `client`. */
  readonly program?: Program;
  /** The one run of a client to generate, as its report gives it. */
  readonly replay?: Replay;
  readonly faults?: FaultOptions;
  /** @deprecated Use `faults`. */
  readonly trouble?: FaultOptions;
}

export interface Replay {
  readonly seed: Seed;
  /** With `workers`, the size of the swarm, unless `cluster` gives it. */
  readonly managers?: number;
  readonly workers?: number;
  /** A fault schedule, such as `crash manager1 at 2s for 10s`. */
  readonly faults: string;
}

/** A plan, which may have faults that run beside its lines or its file, and that only `holds` injects. */
export interface TestPlan extends Plan, ClientOptions {
  /** A workload that runs in place of the lines. */
  readonly file?: string;
  /** It runs after the lines or the file. */
  readonly client?: Client;
  readonly program?: Program;
  readonly faults?: { readonly options: FaultOptions; readonly rounds: readonly Round[] };
  /** A fault schedule, in place of `faults`. */
  readonly schedule?: string;
}

/** Whether a plan is a test under faults. One whose lines a user has written is not. */
export function hasGeneratedFaults(plan: TestPlan): boolean {
  return (plan.faults ?? plan.schedule) !== undefined || plan.lines.some(({ type }) => isRepairLine(type));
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

const stackFile = /\.ya?ml$/i;

/** Whole plans: a swarm, its setup, and at least one fault. */
export function plans(given: PlanOptions = {}): fc.Arbitrary<TestPlan> {
  checkPlanOptions('plans', given);
  const faultOptions = optionOrAlias('plans', given, 'faults', 'trouble') ?? {};
  const { file: path, replay } = given;
  const client = clientOf(given);
  const file = path === undefined || stackFile.test(path) ? undefined : path;
  const ownLines = optionOrAlias('plans', given, 'setup', 'begin') ?? [];
  if (file !== undefined && ownLines.length > 0)
    throw new ScenarioFailure(`plans: ${file} takes the place of \`setup\`: move those lines into it`);
  const setup = [...ownLines, ...(path === undefined || path === file ? [] : deployLines(path))];
  const workload = { ...(file !== undefined && { file }), ...client };
  if (replay !== undefined) return replayOf(replay, given, setup).map((plan) => ({ ...plan, ...workload }));
  const { managers, workers } = sizesOf(given);
  const machines =
    given.cluster === undefined
      ? Math.max(...managers) + Math.max(...workers)
      : clusterShape(given.cluster).machines.length;
  const parts = fc.record({
    cluster: clusters(given),
    seed: fc.nat(1_000_000).map(String),
    // A file may bring a larger swarm of its own.
    rounds: roundsOf(
      file === undefined ? machines : Math.max(machines, concurrentOf(faultOptions) ?? 0),
      faultOptions,
    ),
  });
  // Faults are lines of the plan, unless they depend on what happens in the run.
  const { targets, spare, by, kinds } = faultOptions;
  if (
    !kinds?.includes('kill') &&
    (file ?? client ?? targets ?? spare ?? by) === undefined &&
    !setup.some((line) => /\blab\s+faults\s+begin\b/.test(line))
  )
    return parts.map(({ cluster, seed, rounds }) =>
      planOf(cluster, seed, [...setup, ...faultLines(cluster, rounds, faultOptions)]),
    );
  // `holds` shrinks the schedule of such a plan itself.
  return fc.noShrink(
    parts.map(({ cluster, seed, rounds }) => ({
      ...planOf(cluster, seed, setup),
      ...workload,
      faults: { options: faultOptions, rounds },
    })),
  );
}

/** The members of a plan that are about its client or program; undefined if it has neither. */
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

function replayOf(replay: Replay, given: PlanOptions, setup: readonly string[]): fc.Arbitrary<TestPlan> {
  const { seed, managers, workers, faults: schedule } = replay;
  if ((given.client ?? given.program) === undefined)
    throw new ScenarioFailure(
      'plans.replay needs `client` or `program`: replay other plans with the command in their report',
    );
  checkSeed('plans.replay.seed', seed);
  text('plans.replay.faults', schedule);
  parseSchedule('plans.replay.faults', schedule);
  if (given.cluster === undefined && (managers === undefined || workers === undefined))
    throw new ScenarioFailure('plans.replay needs `managers` and `workers`: copy the line from the report');
  const size = given.cluster === undefined && { managers: [managers ?? 0], workers: [workers ?? 0] };
  return fc.noShrink(
    clusters({ ...given, ...size }).map((cluster) => ({ ...planOf(cluster, seed, setup), schedule })),
  );
}

function deployLines(file: string): readonly string[] {
  if (/^(?:[/\\]|\w:|\.\.[/\\])/.test(file))
    throw new ScenarioFailure(
      `plans.file: give the path of ${file} relative to the current folder, which must contain it`,
    );
  const path = file.replaceAll('\\', '/');
  const name = path
    .replace(/^.*\//, '')
    .replace(stackFile, '')
    .replace(/[^\w-]+/g, '-');
  return [`docker stack deploy -c ${quoted(path)} ${quoted(name)}`, 'lab wait converged'];
}

/** A plan whose lines run on the first manager, one after the other. */
export function planOf(cluster: ClusterRequest, seed: Seed, lines: readonly string[]): Plan {
  return {
    swarmlab: 'plan',
    version: 1,
    seed: String(seed),
    cluster,
    lines: lines.map((type) => ({ at: '0s', type })),
  };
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

/** `clusterShape` checks the content. */
function anObject(what: string, value: unknown): void {
  if (!isRecord(value)) throw new ScenarioFailure(`${what} must be an object`);
}

const checkPlanOptions = options<PlanOptions>({
  managers: choices(wholeNumber(1)),
  workers: choices(wholeNumber(0)),
  nodes: anObject,
  cluster: anObject,
  file: text,
  client: callback,
  program: options<Program>({
    command: list(text),
    machine: text,
    onSuccess: list(text),
    verify: list(text),
    allowExit: (what, value) => void (value === 'any' || list(wholeNumber(0))(what, value)),
    duration: text,
    restart: boolean,
    rerun: boolean,
    confine: boolean,
  }),
  speed: checkSpeed,
  timeout: realTime,
  backToBack: boolean,
  replay: options<Replay>({
    seed: checkSeed,
    managers: wholeNumber(1),
    workers: wholeNumber(0),
    faults: text,
  }),
  setup: list(text),
  begin: list(text),
  faults: checkFaultOptions,
  trouble: checkFaultOptions,
});
