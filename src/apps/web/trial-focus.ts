// What the replay of a cell of the failure grid is about.

import type { UpdateViewModel } from '../../lab/observe/view-model/update-view.ts';

export interface TrialFocus {
  /** The full name. Empty for the swarm itself. */
  readonly service: string;
  /** The end of the trial, in microseconds. What follows is the user's own doing. */
  readonly until: number;
}

/** A trial updates all services at once. Only the update of the cell's service opens by itself. */
export function updatesInFocus(
  updates: readonly UpdateViewModel[],
  trial: TrialFocus | undefined,
): readonly UpdateViewModel[] {
  if (trial === undefined) return updates;
  return updates.filter(({ service, from }) => service === trial.service || from >= trial.until);
}
