// fast-check generators of swarms, services and faults, exported by swarmlab/testing.

import type { Arbitrary } from 'fast-check';
import * as fc from 'fast-check';
import { ScenarioFailure } from '../../lab/base/failure.ts';
import { quoted } from '../../lab/base/shell-words.ts';
import { seed as checkSeed, list, type Seed, text } from '../../lab/base/validate.ts';
import type { Plan } from '../../lab/session/plan/plan.ts';
import { type ClusterRequest, clusterShape } from '../../lab/setup/cluster.ts';
import { initialLayout } from '../../lab/setup/layout.ts';
import { anObject } from '../../tools/project/system.ts';
import { checkFaultOptions, type FaultOptions } from '../../tools/search/fault-options.ts';
import { checkTargets } from '../../tools/search/fault-targets.ts';
import { faultLines } from './fault-lines.ts';
import { type ClusterOptions, readPlanOptions, type WithOneSize } from './plan-options.ts';
import { withDocker } from './plan-setup.ts';
import { planOfReplay } from './replay.ts';
import { roundsOf } from './rounds.ts';

/** Generates swarms of several sizes. `managers` and `workers` may each be a single number. */
export function clusters(given: WithOneSize<ClusterOptions>): Arbitrary<ClusterRequest>;
/** Generates swarms of several sizes, or the one swarm that `cluster` describes. */
export function clusters(given?: ClusterOptions): Arbitrary<ClusterRequest>;
export function clusters(options: WithOneSize<ClusterOptions> = {}): Arbitrary<ClusterRequest> {
  // The options of `plans` are valid here too.
  const given = readPlanOptions('clusters', options);
  const { cluster, nodes } = given;
  if (cluster !== undefined) {
    if ((given.managers ?? given.workers ?? nodes) !== undefined)
      throw new ScenarioFailure('`cluster` is the whole swarm: remove `managers`, `workers` and `nodes`');
    return fc.constant(validated(cluster));
  }
  const { managers, workers } = sizesOf(given);
  const sizes = fc.record({ managers: fc.constantFrom(...managers), workers: fc.constantFrom(...workers) });
  if (nodes === undefined) return sizes;
  // Each machine that `nodes` names must exist in the smallest swarm.
  validated({ managers: Math.min(...managers), workers: Math.min(...workers), nodes });
  return sizes.map((size) => ({ ...size, nodes }));
}

/** @throws ScenarioFailure if no such swarm can be formed */
function validated(cluster: ClusterRequest): ClusterRequest {
  clusterShape(cluster);
  return cluster;
}

/** Generates command lines that create the named service, with random replicas, health check, update order and port. */
export function services(name: string): Arbitrary<string> {
  text('services: name', name);
  return fc
    .record({
      replicas: fc.integer({ min: 1, max: 6 }),
      order: fc.constantFrom('stop-first', 'start-first'),
      hasHealthCheck: fc.boolean(),
      isPublished: fc.boolean(),
    })
    .map(({ replicas, order, hasHealthCheck, isPublished }) => {
      const words = [`docker service create --name ${quoted(name)} --replicas ${replicas}`];
      if (order === 'start-first') words.push('--update-order start-first');
      if (hasHealthCheck) words.push('--health-cmd true --health-interval 2s');
      if (isPublished) words.push('--publish 80');
      return [...words, 'nginx'].join(' ');
    });
}

/** Generates command lines that inject at least one fault. Each round is two lines: its faults, then their repair. */
export function faults(cluster: ClusterRequest, given: FaultOptions = {}): Arbitrary<readonly string[]> {
  const { machines } = clusterShape(cluster);
  checkFaultOptions('faults', given);
  if (machines.every(({ name }) => cluster.nodes?.[name]?.off === true))
    throw new ScenarioFailure('faults: every machine of the cluster is off, so no fault can be injected');
  requireKnownInAdvance(given, machines);
  checkTargets(initialLayout(cluster), given);
  return roundsOf(machines.length, given).map((rounds) => faultLines(cluster, rounds, given));
}

/** @throws ScenarioFailure for a fault whose target is known only once the swarm runs */
function requireKnownInAdvance(
  { targets = [], kinds = [] }: FaultOptions,
  machines: readonly { readonly name: string }[],
): void {
  const isMachineName = machines.some(({ name }) => name === 'leader');
  if (targets.includes('leader') && !isMachineName)
    throw new ScenarioFailure(
      'faults: lines are written before a leader is known: for the target "leader", use plans()',
    );
  if (kinds.includes('kill'))
    throw new ScenarioFailure(
      'faults: lines are written before any task runs: for the kind "kill", use plans()',
    );
}

/** A plan whose lines run on the first manager, one after the other. */
export function planOf(cluster: ClusterRequest, seed: Seed, lines: readonly string[]): Plan {
  anObject('the first argument of planOf', cluster);
  checkSeed('the seed of planOf', seed);
  list(text)('the lines of planOf', lines);
  return planOfReplay({ seed, cluster, lines: lines.map(withDocker) });
}

/** The numbers of managers and workers to pick from, with the defaults filled in. */
export function sizesOf({ managers = [3, 5], workers = [2, 3, 4, 5, 6] }: ClusterOptions): SwarmSizes {
  return { managers, workers };
}

type SwarmSizes = Required<Pick<ClusterOptions, 'managers' | 'workers'>>;
