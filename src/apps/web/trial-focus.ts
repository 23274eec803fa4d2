// Describes what the page highlights while it replays a trial: one failure test of `swarmlab check`, which the user
// opens from a finding or from a cell of the table of results.

import type { Replay } from '../../tools/stack-check/grid/replay.ts';

/** A page that was stored in the browser may lack the optional fields. */
export interface TrialFocus {
  /** The full name of the service to highlight. Empty for the swarm itself. */
  readonly service: string;
  /** The end of the trial, in microseconds. Any later change is the user's. */
  readonly until: number;
  /** The full names of the other services that a request to the tested address needs. */
  readonly route?: Replay['route'];
  /** What to show of the service: its data, its update or its tasks. */
  readonly about?: Replay['about'];
  /** How many command lines the trial has. If the branch has more, the user has taken over. */
  readonly lines?: number;
  /** Only for a trial that loses data. */
  readonly loss?: DataLoss;
}

export interface DataLoss {
  /** The names of the volumes and directories to show: those with the data, and the empty ones that replace them. */
  readonly sources: readonly string[];
  /** When the service runs without its data, in microseconds. The replay pauses there. */
  readonly at: number;
}

/**
 * Whether the page marks an update on the timeline, and may open its view by itself. A trial updates all services at
 * once, and only the update of the highlighted one is of interest.
 */
export function isUpdateInFocus(trial: TrialFocus | undefined, service: string, startedAt: number): boolean {
  if (trial === undefined) return true;
  const isByUser = startedAt >= trial.until;
  return isByUser || service === trial.service;
}
