// The limit of the supported subset.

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

/** As for a command that is found and cannot be executed. */
export const notSimulatedExitCode = 126;
