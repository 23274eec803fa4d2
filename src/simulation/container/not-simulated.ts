// The error and the exit code for a command in a container that needs a program or feature that is not simulated.

/** A command needs something that the simulation does not have. The message is a noun phrase that names it. */
export class NotSimulated extends Error {
  override readonly name = 'NotSimulated';
  /** What a user can do instead. */
  readonly remedy: string | undefined;

  constructor(what: string, remedy?: string) {
    super(what);
    this.remedy = remedy;
  }
}

/** The exit code that a shell gives for a command that exists but cannot be executed. */
export const notSimulatedExitCode = 126;
