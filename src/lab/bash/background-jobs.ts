// The jobs that a shell has left running. They only go on while something advances them.

export interface BackgroundJobs {
  areRunning(): boolean;
  /**
   * Runs the commands that are ready. No virtual time passes.
   * @returns whether there was one
   * @throws LimitExceeded for a busy loop
   */
  advance(): boolean;
}
