// The inputs from which a world is created.

import type { SavedRace } from '../../simulation/model/races.ts';
import type { ClusterRequest } from './cluster.ts';

export interface WorldSetup {
  readonly seed: string;
  readonly cluster: ClusterRequest;
  /** If true, the machines start without a swarm. */
  readonly fresh: boolean;
  /** The saved races that the seed decides. The others take their harmless side. Default: all. */
  readonly races?: readonly SavedRace[];
  /** Settings (settings.ts). Services get theirs when they are defined, and `cluster` has the others already. */
  readonly set?: readonly string[];
}
