// The limit of the supported subset.

/** A command needs something that the simulation does not have. The message is a noun phrase that names it. */
export class NotSimulated extends Error {
  override readonly name = 'NotSimulated';
}

/** As for a command that is found and cannot be executed. */
export const notSimulatedExitCode = 126;
