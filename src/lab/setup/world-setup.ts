// The inputs from which a world is created.

import type { ClusterRequest } from './cluster.ts';

export interface WorldSetup {
  readonly seed: string;
  readonly cluster: ClusterRequest;
  /** If true, the machines start without a swarm. */
  readonly fresh: boolean;
}
