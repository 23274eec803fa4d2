// Turns an error in what the user gave into one line and an exit code.

import { exitCodes } from '../../lab/base/exit-codes.ts';
import { ScenarioFailure, UsageError } from '../../lab/base/failure.ts';
import { printError } from '../../tools/io/output.ts';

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
    if (!(error instanceof ScenarioFailure)) throw error;
    printError(error.message);
    await onFailure?.(error.message);
    return error instanceof UsageError ? exitCodes.usage : exitCodes.failed;
  }
}
