// A plan: a cluster, a seed, and timed command lines to run on its machines. It is plain data that users can
// read and edit. The same plan always gives the same run.

import type { SavedRace } from '../../../simulation/model/races.ts';
import type { ClusterRequest } from '../../setup/cluster.ts';
import type { Narration } from './narration.ts';

export interface PlanLine {
  /** Virtual time, such as `26.45s` or `1m30s`. The line is entered after all events of that microsecond. */
  readonly at: string;
  /** The machine whose terminal runs the line. Default: the first machine. */
  readonly on?: string;
  /** The command line; `^C` for Ctrl-C, `^D` for Ctrl-D. It is queued if the terminal is still busy. */
  readonly type: string;
}

export interface Plan {
  readonly swarmlab: 'plan';
  readonly version: 1;
  readonly seed: string;
  /** Without it, the seed is read with the suffix `@1.1`, which gives another run. Seed 1 needs none. */
  readonly seedFormat?: 2;
  readonly cluster: ClusterRequest;
  /** Start without forming a swarm. Default: false. */
  readonly fresh?: boolean;
  /** The races that the seed decides, of those that plans list. The others take their harmless side. Default: none. */
  readonly races?: readonly SavedRace[];
  /** Changes to the services that the lines define, as `--set` takes them, such as `web.replicas=3`. */
  readonly set?: readonly string[] | undefined;
  readonly lines: readonly PlanLine[];
  /** The virtual time at which the run ends. Default: when every line has finished. */
  readonly until?: string;
  /** The title and the chapters that the playground shows. It has no effect on the run. */
  readonly narration?: Narration;
  /** The failure of the recorded run, if no line can repeat it. The plan then does not pass. */
  readonly unrecorded?: string;
}
