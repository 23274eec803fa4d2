// What the replay of a cell of the failure grid is about.

export interface TrialFocus {
  /** The full name. Empty for the swarm itself. */
  readonly service: string;
  /** The end of the trial, in microseconds. What follows is the user's own doing. */
  readonly until: number;
}

/** A trial updates all services at once. Only the update of the cell's service opens by itself, and has a flag. */
export function isUpdateInFocus(trial: TrialFocus | undefined, service: string, startedAt: number): boolean {
  return trial === undefined || service === trial.service || startedAt >= trial.until;
}
