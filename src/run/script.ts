// The script runner: reads a bash script from the disk and runs it in a new session.

import { readFileSync, statSync } from 'node:fs';
import { basename, dirname, resolve } from 'node:path';
import { ScenarioFailure } from '../base/failure.ts';
import { LimitReached } from '../base/fibers.ts';
import { fileText } from '../base/file-text.ts';
import { formatTime } from '../base/time.ts';
import { LimitExceeded } from '../bash/errors.ts';
import { runShellToExit } from '../bash/lifecycle.ts';
import type { Process } from '../bash/processes.ts';
import { createShell } from '../bash/programs.ts';
import { Printer, TextInput } from '../bash/streams.ts';
import { Tools } from '../bash/tools/tools.ts';
import { mirrorFolder } from '../io/folder.ts';
import { watchScript } from '../io/watchdog.ts';
import { hour, second } from '../model/duration.ts';
import { checkText } from '../session/checks.ts';
import { embeddedPlan } from '../session/export/embedded.ts';
import type { Plan } from '../session/plan/plan.ts';
import { readPlan } from '../session/plan/read.ts';
import { propertyFailureText } from '../session/properties/failure.ts';
import { type Beginning, Session } from '../session/session.ts';
import { simulatorErrorText } from '../session/simulator-error.ts';
import { runMainScript } from '../shell/line-by-line.ts';
import { scriptFolder } from '../shell/machine-files.ts';
import { Interrupt } from '../shell/program-context.ts';
import { Recorder } from '../shell/recorder.ts';
import { stopOnFailedSetup } from '../shell/setup-guard.ts';
import { LabSystem, loginEnvironment } from '../shell/system.ts';
import { replayPlan } from './plan-file.ts';
import { outcomeOf, printExplanation, type ScriptOptions, type ScriptOutcome } from './session-run.ts';

/** The virtual time after which a script is stopped. */
const timeLimit = 24 * hour;
/** How many simple commands may run without a pause before the script counts as a busy loop. */
const maxCommandsWithoutPause = 500_000;
/** The virtual time for which a script must be idle to count as paused. */
const minPause = second;
/** A script is stopped once it has polled an unchanged swarm for more than both of these. */
const pollingLimit = { time: hour, commands: 30_000 };

/** The cluster of a script that does not call `lab cluster`. */
const defaultSetup: Omit<Beginning, 'seed'> = { cluster: { managers: 3, workers: 3 }, fresh: false };

/** @throws ScenarioFailure if the file does not exist */
export async function runScript(file: string, options: ScriptOptions): Promise<ScriptOutcome> {
  const path = resolve(file);
  const text = readScript(file, path);
  const embedded = embeddedPlan(text);
  if (embedded !== undefined) {
    const plan = readPlan(embedded);
    return replayPlan(plan, dirname(path), { ...options, seed: plan.seed });
  }
  const { out, err, seed, invariants = false, trace, onStart } = options;
  const session = new Session(
    { ...defaultSetup, seed },
    { invariants, ...(trace && { trace }), ...(onStart && { onStart }) },
  );
  const tools = new Tools();
  const recorder = new Recorder(session, options.recordsWaits);
  const system = new LabSystem({
    session,
    tools,
    interrupt: new Interrupt(),
    recorder,
    onFailure: recorder.onFailure,
  });
  const host = session.swarm.machines[0]?.name ?? '';
  mirrorFolder(dirname(path))(system.filesOf(host));
  let isAtLineStart = true;
  const printer = (print: (text: string) => void): Printer =>
    new Printer((text) => {
      if (text !== '') isAtLineStart = text.endsWith('\n');
      print(text);
    });
  const main = system.processes.start((proc) => {
    const start = { name: basename(path), host, cwd: scriptFolder, env: loginEnvironment };
    const started = createShell(system, proc, start);
    stopOnFailedSetup(system, started);
    started.descriptors.set(0, new TextInput(''));
    started.descriptors.set(1, printer(out));
    started.descriptors.set(2, printer(err));
    return runShellToExit(started, () => runMainScript(started, text, session));
  });
  if (options.watchdog === true) {
    watchScript(text, {
      progress: () => system.commands + session.swarm.world.handled,
      location: () => locationOf(file, system),
    });
  }
  let exitCode: number;
  let plan: Plan | undefined;
  try {
    drive(session, system, tools, main);
    exitCode = main.status ?? 0;
    // The plan ends with the last command, because a replay evaluates the properties again.
    plan = session.history && session.plan;
    if (exitCode === 0) session.properties.finish();
    for (const failure of session.properties.failures) err(`${propertyFailureText(failure)}\n`);
    for (const check of session.failedAssertions) err(`${checkText(check)}\n`);
    if (session.properties.hasFailed || session.failedAssertions.length > 0) exitCode ||= 1;
  } catch (error) {
    err(`${isAtLineStart ? '' : '\n'}${locationOf(file, system)}: ${failureText(error, session)}\n`);
    exitCode = 1;
  }
  if (exitCode === 0) exitCode = printExplanation(session, options);
  options.onPlan?.(plan ?? session.plan);
  return outcomeOf(session, exitCode);
}

function readScript(file: string, path: string): string {
  try {
    if (statSync(path).isFile()) return fileText(readFileSync(path));
  } catch {
    // Reported below.
  }
  throw new ScenarioFailure(`${file}: there is no such file`);
}

/** Advances virtual time as fast as possible, until `main` has ended and no other process is runnable. */
function drive(session: Session, system: LabSystem, tools: Tools, main: Process): void {
  let lastActiveAt = 0;
  let commandsAtPause = 0;
  let lastChange = { version: 0, at: 0, commands: 0 };
  for (;;) {
    const { now } = session.swarm.world;
    if (now - lastActiveAt >= minPause) commandsAtPause = system.commands;
    if (system.commands - commandsAtPause > maxCommandsWithoutPause) {
      throw new LimitExceeded(
        'stopped: the script is in a busy loop; a loop that waits needs `sleep 1` or `lab wait`',
      );
    }
    if (system.commands - lastChange.commands > pollingLimit.commands) {
      const version = versionOf(session);
      if (version === lastChange.version && now - lastChange.at > pollingLimit.time) {
        throw new LimitExceeded(
          'stopped: the script has polled an unchanged swarm for an hour; give the loop a limit, such as `timeout 10m`',
        );
      }
      if (version !== lastChange.version) lastChange = { version, at: now, commands: system.commands };
    }
    const hasAdvanced = system.processes.advance();
    if (hasAdvanced || tools.isWaiting) {
      if (!hasAdvanced) tools.runNext();
      lastActiveAt = now;
      continue;
    }
    if (main.status !== undefined || session.properties.hasFailed) return;
    // A step skips cancelled events. It must not skip past the current microsecond, whose end `lab wait to`
    // may be waiting for.
    if ((session.swarm.world.nextAt ?? timeLimit) <= now && now < timeLimit) session.fibers.step(now);
    else if (!session.fibers.step(timeLimit)) {
      throw new LimitReached('stopped: the script has reached the limit of 24 hours of virtual time');
    }
  }
}

/** A number that increases with every change of the swarm's store. */
function versionOf({ swarm }: Session): number {
  return Math.max(0, ...swarm.managers().map(([, { store }]) => store.version));
}

/** The file and line of the last command that ran, which may be in a script that this one calls. */
function locationOf(file: string, { at }: LabSystem): string {
  if (at === undefined) return file;
  return `${at.source === basename(file) ? file : at.source}: line ${at.line}`;
}

function failureText(error: unknown, session: Session): string {
  if (error instanceof LimitExceeded) return error.message;
  if (error instanceof RangeError) return `stopped: the script exceeded a resource limit: ${error.message}`;
  if (error instanceof LimitReached) return `at ${formatTime(session.swarm.world.now)}: ${error.message}`;
  const text = simulatorErrorText(error, session);
  if (text === undefined) throw error;
  return text;
}
