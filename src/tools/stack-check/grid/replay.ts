// The replay of a finding or of a cell of the grid: the plan of its trial, with properties that the trial violates.
// Links, `--play` and the page all show it.

import type { Plan } from '../../../lab/session/plan/plan.ts';
import type { Finding } from '../finding.ts';

export interface Replay extends Omit<Watched, 'sources'> {
  /** The plan of the trial, which all of its cells share. */
  readonly plan: Plan;
  /** When the trial starts, in microseconds. */
  readonly from: number;
  /** Empty for a finding that follows from the files, and that no run shows. */
  readonly properties: readonly string[];
  /** The command lines of the trial that would hide what the replay is about. */
  readonly omitted: readonly string[];
}

/** What the playground shows of a replay. Links store it. */
export interface Watched {
  /** The full name of the service that the replay is about. Empty for the swarm itself. */
  readonly service: string;
  /** The full names of the other services that the failure involves. */
  readonly route: readonly string[];
  /** What to watch of that service. */
  readonly about: 'data' | 'update' | 'tasks';
  /** The volumes and directories to which the replay has written data, if it is about data. */
  readonly sources?: readonly string[] | undefined;
}

/** What a replay adds to its trial. */
export type Staging = Omit<Replay, 'plan' | 'from'>;

export const noStaging: Staging = { service: '', route: [], about: 'tasks', properties: [], omitted: [] };

/** False for a finding that follows from the files, and that no run shows. */
export function isPlayable({ staging }: Finding): boolean {
  return staging.properties.length > 0;
}

export const whyNotPlayable = 'this finding follows from the files, and no run shows it';

export function findingReplay({ staging, plan, trialStart }: Finding): Replay {
  return { ...staging, plan, from: trialStart };
}
