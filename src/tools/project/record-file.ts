// Turns any runnable file into a recording. A plan or saved session is read as it is. Anything else
// is run once with seed 1, and its failures are printed to stderr.

import { existsSync } from 'node:fs';
import { ScenarioFailure } from '../../lab/base/failure.ts';
import { planText } from '../../lab/session/plan/read.ts';
import { fileKindOf } from '../io/file-kind.ts';
import { printError, StreamWriter } from '../io/output.ts';
import { messageOf, readSessionFile } from '../io/session-file.ts';
import { stopWatching } from '../io/watchdog.ts';
import { problemLines, scriptOutcome } from '../run/session-run.ts';
import { runTest } from '../run/test.ts';
import { guessLines } from './guess-lines.ts';
import { openSource, readSource } from './source.ts';

export interface RecordedFile {
  /** The text of a plan or saved session. For a script or scenario, the plan of its run. */
  readonly text: string;
  /** Whether the script or scenario failed. The reason has been printed. */
  readonly hasFailed: boolean;
}

const seed = '1';

/** @throws ScenarioFailure if the file cannot be read, or fails before a plan is recorded */
export async function recordFile(file: string): Promise<RecordedFile> {
  if (!existsSync(file)) throw new ScenarioFailure(`${file}: there is no such file`);
  try {
    if (fileKindOf(file) === 'plan') return { text: readSessionFile(file), hasFailed: false };
    const { spec, files } = readSource(file, {});
    const { subject, deployments } = openSource(spec, files, true);
    for (const line of guessLines(await deployments?.guesses())) printError(line);
    const writer = new StreamWriter();
    const run = await runTest({ ...subject([]), seed }, { err: writer.err });
    writer.endLine();
    const { passed, failure } = scriptOutcome(run);
    const problems = problemLines(run);
    for (const line of passed || problems.length > 0 ? problems : [`${file}: ${failure}`]) printError(line);
    return { text: planText(run.plan() ?? run.session.plan), hasFailed: !passed };
  } catch (error) {
    const message = messageOf(error);
    throw new ScenarioFailure(message.startsWith(`${file}:`) ? message : `${file}: ${message}`);
  } finally {
    stopWatching();
  }
}
