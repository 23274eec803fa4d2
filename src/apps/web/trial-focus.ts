// What the replay of a cell of the failure grid, or of a finding, is about. A stored page of an earlier release has only the first two fields.

import type { Replay } from '../../tools/stack-check/grid/replay.ts';

export interface TrialFocus {
  /** The full name. Empty for the swarm itself. */
  readonly service: string;
  /** The end of the trial, in microseconds. What follows is the user's own doing. */
  readonly until: number;
  readonly route?: Replay['route'];
  readonly about?: Replay['about'];
  /** The number of lines that the trial types. */
  readonly lines?: number;
  /** Only for lost data. */
  readonly loss?: DataLoss;
}

export interface DataLoss {
  /** The volumes and directories in which the service has its data, and those that it gets instead. */
  readonly sources: readonly string[];
  /** When it runs without its data, in microseconds. The replay pauses there. */
  readonly at: number;
}

/** A trial updates all services at once. Only that of the cell's service has a flag, and opens in the whole swarm. */
export function isUpdateInFocus(trial: TrialFocus | undefined, service: string, startedAt: number): boolean {
  return trial === undefined || service === trial.service || startedAt >= trial.until;
}
