// The inputs from which a world is created.

import type { SavedRace } from '../../simulation/model/races.ts';
import type { ClusterRequest } from './cluster.ts';

export interface WorldSetup {
  readonly seed: string;
  readonly cluster: ClusterRequest;
  /** If true, the machines start without a swarm. */
  readonly fresh: boolean;
  /** The races whose side the seed decides, of those in `savedRaces`. The rest take the harmless side. Default: all. */
  readonly races?: readonly SavedRace[];
  /** The values of `--set` (settings.ts). Those for a service apply when it is defined; `cluster` includes the rest. */
  readonly set?: readonly string[];
}
