// The inputs from which a world is created.

import type { ClusterRequest } from './cluster.ts';

export interface Beginning {
  readonly seed: string;
  readonly cluster: ClusterRequest;
  /** If true, the machines start without a swarm. */
  readonly fresh: boolean;
}
