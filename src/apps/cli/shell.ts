// `swarmlab shell`: an interactive bash on a simulated swarm, with access to the current folder.

import process from 'node:process';
import { ScenarioFailure } from '../../lab/base/failure.ts';
import { wrapped } from '../../lab/base/wrap.ts';
import { propertyFailureText } from '../../lab/properties/failure.ts';
import { Session } from '../../lab/session/session.ts';
import { withEngine } from '../../lab/setup/cluster.ts';
import { greeting } from '../../lab/shell/greeting.ts';
import { InteractiveShell } from '../../lab/shell/shell-loop.ts';
import { mirrorFolder } from '../../tools/io/folder.ts';
import { hideValuesIn } from '../../tools/io/hiding/watch.ts';
import { HistoryFile } from '../../tools/io/history-file.ts';
import { printError } from '../../tools/io/output.ts';
import type { OutputFile } from '../../tools/io/output-file.ts';
import { PipedConsole } from '../../tools/io/piped-console.ts';
import { withRealFolder } from '../../tools/io/save-folder.ts';
import { loadSession, saveSession, sessionOutput } from '../../tools/io/session-file.ts';
import { swarmFromFile } from '../../tools/io/swarm-file.ts';
import { TerminalConsole } from '../../tools/io/terminal-console.ts';
import { writePlan } from '../../tools/run/write-plan.ts';
import { exitWhenStopped } from './ending.ts';
import { userLanguage } from './language.ts';
import type { SwarmFlags } from './options.ts';

export interface ShellFlags extends SwarmFlags {
  /** Start with time paused at the prompt. */
  readonly paused?: boolean;
  /** A stack file, a folder or its `swarmlab.yml`, which is deployed first. */
  readonly project?: string | undefined;
  /** The file to write the commands to, as a plan. */
  readonly plan?: string;
}

/**
 * Runs the shell until `exit` or the end of its input.
 *
 * @returns the exit code
 */
export async function runShell(flags: ShellFlags): Promise<number> {
  const { seed, managers, workers, fresh = false, paused = false, from, project, load, plan } = flags;
  // Virtual seconds per real second.
  const rate = flags.speed === 'max' ? Number.POSITIVE_INFINITY : flags.speed;
  let save: OutputFile | undefined;
  let session: Session;
  try {
    const cluster = from === undefined ? { managers, workers } : swarmFromFile(from).cluster;
    session = new Session({ seed, cluster: withEngine(cluster, flags.engine), fresh });
    if (plan !== undefined) hideValuesIn(session);
    save = sessionOutput(flags.save);
    if (load !== undefined) loadSession(session, load);
    if (project !== undefined) (await import('./enter-project.ts')).enterProject(session, project, flags);
  } catch (error) {
    if (!(error instanceof ScenarioFailure)) throw error;
    printError(error.message);
    return 1;
  }
  const console = process.stdin.isTTY
    ? new TerminalConsole((line) => shell.complete(line), new HistoryFile())
    : new PipedConsole();
  const folder = process.cwd();
  const language = userLanguage();
  const shell = new InteractiveShell({
    session,
    console,
    rate,
    language,
    isPaused: paused,
    withRealFiles: (terminal) => withRealFolder(terminal, folder),
    fill: mirrorFolder(folder),
  });
  if (console.screen !== undefined)
    console.out(
      wrapped(
        greeting(session, { rate, language, isLoaded: load !== undefined, isPaused: paused }),
        console.screen.columns(),
      ),
    );
  const writeFiles = async (): Promise<boolean> => {
    const isSaved = save === undefined || saveSession(session, save, 'shell');
    return (plan === undefined || (await tryWritePlan(plan, session))) && isSaved;
  };
  exitWhenStopped((save ?? plan) === undefined ? undefined : writeFiles);
  const exitCode = await shell.run();
  const isWritten = await writeFiles();
  const isPassed = reportProperties(session, exitCode);
  return isWritten && isPassed ? exitCode : exitCode || 1;
}

/** Prints the properties that did not hold, and returns whether all held. */
function reportProperties({ properties }: Session, exitCode: number): boolean {
  if (exitCode === 0) properties.finish();
  for (const failure of properties.failures) printError(propertyFailureText(failure));
  return !properties.hasFailed;
}

/** Writes the session's commands as a plan. On failure, prints the error and returns false. */
async function tryWritePlan(file: string, session: Session): Promise<boolean> {
  try {
    await writePlan(file, session.plan);
    return true;
  } catch (error) {
    if (!(error instanceof ScenarioFailure)) throw error;
    printError(error.message);
    return false;
  }
}
