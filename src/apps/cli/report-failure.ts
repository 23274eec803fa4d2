// Reports an error in the user's input as one line and an exit code.

import { exitCodes } from '../../lab/base/exit-codes.ts';
import { ScenarioFailure, UsageError } from '../../lab/base/failure.ts';
import { RunAbandoned } from '../../tools/io/abandon.ts';
import { inert, printError } from '../../tools/io/output.ts';

/**
 * @param onFailure gets the message too
 * @returns the exit code of the command, or that of its ScenarioFailure
 */
export async function reportingFailure(
  command: () => Promise<number>,
  onFailure?: (message: string) => Promise<void> | undefined,
): Promise<number> {
  try {
    return await command();
  } catch (error) {
    if (!isForUser(error)) throw error;
    printError(inert(error.message));
    await onFailure?.(error.message);
    return error instanceof UsageError ? exitCodes.usage : exitCodes.failed;
  }
}

/**
 * Prints an error that no command has handled, such as the failure to write the report of another error.
 * @returns the exit code
 */
export function reportUnhandled(error: unknown): number {
  const message = error instanceof Error ? error.message : String(error);
  printError(isForUser(error) ? message : `internal error, which is a bug in swarmlab: ${message}`);
  return error instanceof UsageError ? exitCodes.usage : exitCodes.failed;
}

function isForUser(error: unknown): error is ScenarioFailure | RunAbandoned {
  return error instanceof ScenarioFailure || error instanceof RunAbandoned;
}
