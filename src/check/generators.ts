// fast-check generators of swarms, services, faults and plans, exported by swarmlab/testing.

import fc from 'fast-check';
import type { ClusterRequest } from '../lab/cluster.ts';
import type { Plan } from '../lab/plan/plan.ts';
import { type TroubleKind, troubleKinds, troubleLines } from './trouble.ts';

export interface ClusterOptions {
  /** How many managers there may be; default 3 or 5. */
  readonly managers?: readonly number[];
  /** How many workers; default 2 to 6. */
  readonly workers?: readonly number[];
}

export interface TroubleOptions {
  /** What may befall a machine; default: everything. */
  readonly kinds?: readonly TroubleKind[];
  /** How many machines may be in trouble at once; default: a minority, of the managers and of all machines. */
  readonly atOnce?: number;
  /** How often there may be trouble; after each time everything is mended and comes to rest. Default 3. */
  readonly rounds?: number;
}

export interface PlanOptions extends ClusterOptions {
  /** Lines that are typed before anything goes wrong, each when the one before has ended. */
  readonly begin?: readonly string[];
  readonly trouble?: TroubleOptions;
}

/** Swarms of several sizes. */
export function clusters(options: ClusterOptions = {}): fc.Arbitrary<ClusterRequest> {
  const { managers = [3, 5], workers = [2, 3, 4, 5, 6] } = options;
  return fc.record({ managers: fc.constantFrom(...managers), workers: fc.constantFrom(...workers) });
}

/** Lines that create a service of this name: replicas, health checks, update settings and a published port, drawn. */
export function services(name: string): fc.Arbitrary<string> {
  return fc
    .record({
      replicas: fc.integer({ min: 1, max: 6 }),
      order: fc.constantFrom('stop-first', 'start-first'),
      isChecked: fc.boolean(),
      isPublished: fc.boolean(),
    })
    .map(({ replicas, order, isChecked, isPublished }) =>
      [
        `docker service create --name ${name} --replicas ${replicas}`,
        ...(order === 'stop-first' ? [] : [`--update-order ${order}`]),
        ...(isChecked ? ['--health-cmd true --health-interval 2s'] : []),
        ...(isPublished ? ['--publish 80'] : []),
        'nginx',
      ].join(' '),
    );
}

const rounds = ({ kinds = troubleKinds, rounds: most = 3 }: TroubleOptions) =>
  fc.array(
    fc.array(fc.record({ kind: fc.constantFrom(...kinds), machine: fc.nat(99), after: fc.nat(20) }), {
      minLength: 1,
      maxLength: 5,
    }),
    { maxLength: most },
  );

/** Lines that bring trouble to the machines of a swarm and mend it again, a line each time. */
export function faults(
  cluster: ClusterRequest,
  options: TroubleOptions = {},
): fc.Arbitrary<readonly string[]> {
  return rounds(options).map((drawn) => troubleLines(cluster, drawn, options.atOnce));
}

/** Whole plans: a swarm, what is typed there at first, and then trouble. */
export function plans({ begin = [], trouble = {}, ...sizes }: PlanOptions = {}): fc.Arbitrary<Plan> {
  return fc
    .record({ cluster: clusters(sizes), seed: fc.nat(1_000_000), drawn: rounds(trouble) })
    .map(({ cluster, seed, drawn }) =>
      planOf(cluster, String(seed), [...begin, ...troubleLines(cluster, drawn, trouble.atOnce)]),
    );
}

/** A plan whose lines are typed at manager1, each when the one before has ended. */
export function planOf(cluster: ClusterRequest, seed: string, lines: readonly string[]): Plan {
  return { swarmlab: 'plan', version: 1, seed, cluster, lines: lines.map((type) => ({ at: '0s', type })) };
}
