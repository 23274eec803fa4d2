// The file of `--junit`.

import { ScenarioFailure } from '../../lab/base/failure.ts';
import { suiteText } from '../../tools/io/junit.ts';
import { OutputFile } from '../../tools/io/output-file.ts';
import { outputKinds } from '../../tools/io/output-kinds.ts';

/** What a report says until the command has a result. */
export const unfinished = 'The command has not finished.';

/**
 * Replaces the report of an earlier run at once, because the process may be killed before it has its own.
 * @returns undefined without the flag
 * @throws ScenarioFailure as `OutputFile` does
 */
export function openJunit(path: string | undefined): OutputFile | undefined {
  if (path === undefined) return undefined;
  const file = new OutputFile('--junit', path, outputKinds.junit);
  file.writeDraft(suiteText([{ name: 'swarmlab', error: unfinished }]));
  return file;
}

/** Runs a command with the file of `--junit`. If the command refuses its input, the file has that error. */
export async function withJunit(
  path: string | undefined,
  command: (file: OutputFile | undefined) => Promise<number>,
): Promise<number> {
  const file = openJunit(path);
  try {
    return await command(file);
  } catch (error) {
    if (error instanceof ScenarioFailure && file?.isWritten === false)
      file.write(suiteText([{ name: 'swarmlab', error: error.message }]));
    throw error;
  }
}
