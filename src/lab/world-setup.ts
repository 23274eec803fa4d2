// How a world begins.

import type { ClusterRequest } from './cluster.ts';

export interface Beginning {
  readonly seed: string;
  readonly cluster: ClusterRequest;
  /** The machines are in no swarm yet. */
  readonly fresh: boolean;
}
