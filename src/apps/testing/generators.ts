// fast-check generators of swarms, services and faults, exported by swarmlab/testing.

import fc from 'fast-check';
import { ScenarioFailure } from '../../lab/base/failure.ts';
import { quoted } from '../../lab/base/shell-words.ts';
import { type Seed, text } from '../../lab/base/validate.ts';
import type { Plan } from '../../lab/session/plan/plan.ts';
import { type ClusterRequest, clusterShape } from '../../lab/setup/cluster.ts';
import { initialLayout } from '../../lab/setup/layout.ts';
import { sizeLimits } from '../../simulation/model/limits.ts';
import { checkFaultOptions, defaultRounds, type FaultOptions } from '../../tools/campaign/fault-options.ts';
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
import { faultLines } from './fault-lines.ts';
import type { ClusterOptions } from './plan-options.ts';
import { checkPlanOptions } from './plan-options.ts';
import { planOfReplay } from './replay.ts';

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

/** A plan whose lines run on the first manager, one after the other. */
export function planOf(cluster: ClusterRequest, seed: Seed, lines: readonly string[]): Plan {
  return planOfReplay({ seed, cluster, lines });
}

/** Rounds for any swarm of up to this many machines, so that the swarm and its faults shrink independently. */
export function roundsOf(machines: number, given: FaultOptions): fc.Arbitrary<readonly Round[]> {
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

export function sizesOf({
  managers = [3, 5],
  workers = [2, 3, 4, 5, 6],
}: ClusterOptions): Required<Pick<ClusterOptions, 'managers' | 'workers'>> {
  return { managers, workers };
}
