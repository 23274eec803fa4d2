// fast-check generators of swarms, services, faults and plans, exported by swarmlab/testing.

import fc from 'fast-check';
import { ScenarioFailure } from '../base/failure.ts';
import { quoted } from '../base/shell-words.ts';
import { type Check, list, oneOf, options, text } from '../base/validate.ts';
import { type ClusterRequest, clusterShape } from '../lab/cluster.ts';
import type { Plan } from '../session/plan/plan.ts';
import {
  type FaultKind,
  faultKinds,
  faultLines,
  type PlannedFault,
  type Targets,
  targetsOf,
} from './fault-rounds.ts';
import { optionOrAlias } from './option-alias.ts';

export interface ClusterOptions {
  /** Numbers of managers to pick from. Default: 3 or 5. */
  readonly managers?: readonly number[];
  /** Numbers of workers to pick from. Default: 2 to 6. */
  readonly workers?: readonly number[];
}

export interface FaultOptions {
  /** Fault kinds to inject. Default: all. */
  readonly kinds?: readonly FaultKind[];
  /**
   * The most machines that have a fault at the same time. They may be a majority of the managers. Default: a
   * minority of the machines, from 1 to 5, and a minority of the managers. One or two managers have no
   * minority: by default they are hit only if there is no worker.
   */
  readonly concurrent?: number;
  /** @deprecated Use `concurrent`. */
  readonly atOnce?: number;
  /**
   * The most rounds of faults. After each round everything is repaired and the services converge. Default: 3.
   */
  readonly rounds?: number;
}

export interface PlanOptions extends ClusterOptions {
  /** Command lines that run before the first fault, one after the other. */
  readonly setup?: readonly string[];
  /** @deprecated Use `setup`. */
  readonly begin?: readonly string[];
  readonly faults?: FaultOptions;
  /** @deprecated Use `faults`. */
  readonly trouble?: FaultOptions;
}

/** Swarms of several sizes. */
export function clusters(given: ClusterOptions = {}): fc.Arbitrary<ClusterRequest> {
  // The options of `plans` are valid here too.
  checkPlanOptions('clusters', given);
  const { managers, workers } = sizesOf(given);
  return fc.record({ managers: fc.constantFrom(...managers), workers: fc.constantFrom(...workers) });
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
  return faultScripts(cluster, given).map((linesFor) => linesFor(cluster));
}

/** Whole plans: a swarm, its setup, and then at least one fault. */
export function plans(given: PlanOptions = {}): fc.Arbitrary<Plan> {
  checkPlanOptions('plans', given);
  const setup = optionOrAlias('plans', given, 'setup', 'begin') ?? [];
  const { managers, workers } = sizesOf(given);
  const largest = { managers: Math.max(...managers), workers: Math.max(...workers) };
  return fc
    .record({
      cluster: clusters(given),
      seed: fc.nat(1_000_000),
      linesFor: faultScripts(largest, optionOrAlias('plans', given, 'faults', 'trouble') ?? {}),
    })
    .map(({ cluster, seed, linesFor }) => planOf(cluster, String(seed), [...setup, ...linesFor(cluster)]));
}

/** A plan whose lines run on the first manager, one after the other. */
export function planOf(cluster: ClusterRequest, seed: string, lines: readonly string[]): Plan {
  return { swarmlab: 'plan', version: 1, seed, cluster, lines: lines.map((type) => ({ at: '0s', type })) };
}

/** A fault whose machine is not yet named, so that the swarm and its faults shrink independently. */
interface FaultPick extends Omit<PlannedFault, 'machine'> {
  /** Picked apart from the index, or the managers of a large swarm would hardly ever be hit. */
  readonly role: 'worker' | 'manager';
  /** Among the machines of that role, modulo their number. */
  readonly index: number;
}

/** Generates faults for any swarm up to the size of `largest`. */
function faultScripts(
  largest: ClusterRequest,
  given: FaultOptions,
): fc.Arbitrary<(cluster: ClusterRequest) => readonly string[]> {
  const { kinds = faultKinds, rounds = 3 } = given;
  const concurrent = optionOrAlias('faults', given, 'concurrent', 'atOnce');
  const { managers, workers, maxMachines } = targetsOf(largest, concurrent);
  const pick = fc.record<FaultPick>({
    kind: fc.constantFrom(...kinds),
    role: fc.constantFrom('worker', 'worker', 'manager'),
    index: fc.nat(Math.max(managers.length, workers.length) - 1),
    after: fc.nat(20),
  });
  const round = oneTo(Math.min(maxMachines, managers.length + workers.length), pick);
  return oneTo(rounds, round).map((picked) => (cluster) => {
    const targets = targetsOf(cluster, concurrent);
    const planned = picked.map((picks) => assignMachines(picks, targets));
    return faultLines(cluster, planned, true);
  });
}

function oneTo<T>(maxLength: number, item: fc.Arbitrary<T>): fc.Arbitrary<readonly T[]> {
  // Without `size: 'max'` fast-check stays below a dozen items. With `minLength: 1` it could not shrink to
  // the first item alone.
  return fc.array(item, { maxLength, size: 'max' }).filter((items) => items.length > 0);
}

/**
 * Gives each pick a machine of its own, until the round is full. A pick whose machine is taken gets the next
 * one that is free.
 */
function assignMachines(picks: readonly FaultPick[], targets: Targets): readonly PlannedFault[] {
  const { managers, workers, maxMachines, maxManagers } = targets;
  const hit = new Set<string>();
  const free = (names: readonly string[], index: number): string | undefined => {
    const start = index % names.length;
    return names.find((name, i) => i >= start && !hit.has(name)) ?? names.find((name) => !hit.has(name));
  };
  return picks.slice(0, maxMachines).flatMap(({ kind, role, index, after }) => {
    const mayHitManager = managers.filter((name) => hit.has(name)).length < maxManagers;
    const manager = mayHitManager ? free(managers, index) : undefined;
    const worker = free(workers, index);
    const machine = role === 'manager' ? (manager ?? worker) : (worker ?? manager);
    if (machine === undefined) return [];
    hit.add(machine);
    return [{ kind, machine, after }];
  });
}

function sizesOf({ managers = [3, 5], workers = [2, 3, 4, 5, 6] }: ClusterOptions): Required<ClusterOptions> {
  return { managers, workers };
}

/** The most machines of one role in a swarm, and the most rounds. */
const maxCount = 10_000;

function wholeNumber(min: number, remedy = ''): Check {
  return (what, value) => {
    if (typeof value === 'number' && Number.isInteger(value) && value >= min && value <= maxCount) return;
    const shown = typeof value === 'number' ? String(value) : JSON.stringify(value);
    throw new ScenarioFailure(
      `${what} must be a whole number from ${min} to ${maxCount}, not ${shown}${value === 0 ? remedy : ''}`,
    );
  };
}

function choices(check: Check): Check {
  return (what, value) => {
    list(check)(what, value);
    if (Array.isArray(value) && value.length === 0)
      throw new ScenarioFailure(`${what} is empty: list at least one value, or leave the option out`);
  };
}

const faultCount = wholeNumber(1, ': for a plan without faults, use planOf()');

/** `Infinity` means all machines. */
const machineCount: Check = (what, value) => {
  if (value !== Number.POSITIVE_INFINITY) faultCount(what, value);
};

const checkFaultOptions = options<FaultOptions>({
  kinds: choices(oneOf(...faultKinds)),
  concurrent: machineCount,
  atOnce: machineCount,
  rounds: faultCount,
});

const checkPlanOptions = options<PlanOptions>({
  managers: choices(wholeNumber(1)),
  workers: choices(wholeNumber(0)),
  setup: list(text),
  begin: list(text),
  faults: checkFaultOptions,
  trouble: checkFaultOptions,
});
