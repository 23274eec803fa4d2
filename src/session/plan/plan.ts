// A plan: a swarm's shape, its seed, and lines that somebody types at its machines, each at its time. It is plain data, which people read and
// edit. The same plan gives the same run.

import type { ClusterRequest } from '../../lab/cluster.ts';

export interface PlanLine {
  /** Virtual time, such as `26.45s` or `1m30s`. The line is typed when everything of that microsecond has happened. */
  readonly at: string;
  /** The machine at whose terminal it is typed; default: the first one. */
  readonly on?: string;
  /** The line, as somebody types it; `^C` for Ctrl-C, `^D` for Ctrl-D. If a command still runs there, it waits for its turn. */
  readonly type: string;
}

export interface Plan {
  readonly swarmlab: 'plan';
  readonly version: 1;
  readonly seed: string;
  readonly cluster: ClusterRequest;
  /** The machines are in no swarm yet; default false. */
  readonly fresh?: boolean;
  readonly lines: readonly PlanLine[];
  /** How long the run goes on; default: until every line has ended. */
  readonly until?: string;
}
