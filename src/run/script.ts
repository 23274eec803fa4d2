// `swarmlab run FILE.sh`: a bash script in a world of its own. Part of the rim: reads the disk, and waits for tools.

import { readFileSync, statSync } from 'node:fs';
import { basename, dirname, resolve } from 'node:path';
import { ScenarioFailure } from '../base/failure.ts';
import { OutOfTime } from '../base/fibers.ts';
import { fileText } from '../base/file-text.ts';
import { formatTime } from '../base/time.ts';
import { Endless } from '../bash/errors.ts';
import { live } from '../bash/lifecycle.ts';
import type { Process } from '../bash/processes.ts';
import { createShell } from '../bash/programs.ts';
import { Printer, TextInput } from '../bash/streams.ts';
import { Tools } from '../bash/tools/tools.ts';
import { explain } from '../explain/explain.ts';
import { explanationText } from '../explain/text.ts';
import { mirrorFolder } from '../io/folder.ts';
import { hour, second } from '../model/duration.ts';
import { embeddedPlan } from '../session/export/embedded.ts';
import type { Plan } from '../session/plan/plan.ts';
import { readPlan } from '../session/plan/read.ts';
import { propertyFailureText } from '../session/properties/failure.ts';
import { type Beginning, Session } from '../session/session.ts';
import { brokenText } from '../session/simulator-error.ts';
import { runMainScript } from '../shell/line-by-line.ts';
import { place } from '../shell/machine-files.ts';
import { Interrupt } from '../shell/program-context.ts';
import { Recorder } from '../shell/recorder.ts';
import { stopOnFailedSetup } from '../shell/setup-guard.ts';
import { LabSystem, loginEnvironment } from '../shell/system.ts';
import { replayPlan } from './plan-file.ts';

export interface ScriptOptions {
  readonly seed: string;
  readonly invariants?: boolean;
  readonly trace?: (line: string) => void;
  /** What to explain once the script has ended. */
  readonly explain?: string;
  /** Gets the plan of what was done. */
  readonly taken?: (plan: Plan) => void;
  readonly out: (text: string) => void;
  readonly err: (text: string) => void;
  /** Told of the run before it begins: how far it is, and where. */
  readonly started?: (run: {
    readonly text: string;
    readonly progress: () => number;
    readonly place: () => string;
  }) => void;
}

/** How a script ended. */
export interface ScriptOutcome {
  /** As bash gives it. */
  readonly exitCode: number;
  /** The seed of the last world. `lab cluster --seed`, `lab seed` and `lab load-world` override the requested one. */
  readonly seed: string;
  /** Virtual time at the end, microseconds. */
  readonly time: number;
  readonly events: number;
  readonly digest: string;
  /** What `lab expect` found as expected. */
  readonly promises: number;
}

/** Virtual time that a script may take; what waits for ever is stopped then. */
const timeLimit = 24 * hour;
/** What may be done without a rest, in simple commands: a loop that waits for something waits in vain. */
const mostAtOnce = 500_000;
/** Virtual time in which nothing of the script runs. */
const rest = second;
/** So long, and with so many commands, a script may look at a swarm that does not change. */
const patience = { time: hour, commands: 30_000 };

/** What a script begins with, unless it says otherwise with `lab cluster`. */
const ordinary: Omit<Beginning, 'seed'> = { cluster: { managers: 3, workers: 3 }, fresh: false };

/** Runs the script of a file to its end. @throws ScenarioFailure when there is no such file */
export async function runScript(file: string, options: ScriptOptions): Promise<ScriptOutcome> {
  const path = resolve(file);
  const text = readScript(file, path);
  const embedded = embeddedPlan(text);
  if (embedded !== undefined) {
    const plan = readPlan(embedded);
    return replayPlan(plan, dirname(path), { ...options, seed: plan.seed });
  }
  const { out, err, seed, invariants = false, trace } = options;
  const session = new Session({ ...ordinary, seed }, { invariants, ...(trace && { trace }) });
  const tools = new Tools();
  const recorder = new Recorder(session);
  const system = new LabSystem({
    session,
    tools,
    interrupt: new Interrupt(),
    withoutEngine: new Set(),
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
    const start = { name: basename(path), host, cwd: place, env: loginEnvironment };
    const started = createShell(system, proc, start);
    stopOnFailedSetup(system, started);
    started.descriptors.set(0, new TextInput(''));
    started.descriptors.set(1, printer(out));
    started.descriptors.set(2, printer(err));
    return live(started, () => runMainScript(started, text, session));
  });
  options.started?.({
    text,
    progress: () => system.commands + session.swarm.world.handled,
    place: () => placeOf(file, system),
  });
  let exitCode: number;
  let plan: Plan | undefined;
  try {
    await drive(session, system, tools, main);
    exitCode = main.status ?? 0;
    // The plan ends with the last command, because it will judge its properties itself.
    plan = session.typed && session.plan;
    if (exitCode === 0) session.properties.finish();
    for (const failure of session.properties.failures) err(`${propertyFailureText(failure)}\n`);
    if (exitCode === 0 && session.properties.hasFailed) exitCode = 1;
  } catch (error) {
    err(`${isAtLineStart ? '' : '\n'}${placeOf(file, system)}: ${failureText(error, session)}\n`);
    exitCode = 1;
  }
  if (exitCode === 0 && options.explain !== undefined) exitCode = tellWhy(session, options.explain, options);
  options.taken?.(plan ?? session.plan);
  return outcomeOf(session, exitCode);
}

export function outcomeOf(
  { beginning: { seed }, properties, heldCount }: Session,
  exitCode: number,
): ScriptOutcome {
  return { exitCode, seed, ...properties.endOfRun, promises: heldCount };
}

function readScript(file: string, path: string): string {
  try {
    if (statSync(path).isFile()) return fileText(readFileSync(path));
  } catch {
    // Said below.
  }
  throw new ScenarioFailure(`${file}: there is no such file`);
}

/** Lets time pass, as fast as it goes, until a process has ended and nothing beside it goes on at once. */
async function drive(session: Session, system: LabSystem, tools: Tools, main: Process): Promise<void> {
  let [active, rested] = [0, 0];
  let news = { version: 0, at: 0, commands: 0 };
  for (;;) {
    const { now } = session.swarm.world;
    if (now - active >= rest) rested = system.commands;
    if (system.commands - rested > mostAtOnce) {
      throw new Endless(
        'stopped, for it runs on and on without a second of rest: a loop that waits needs `sleep 1` or `lab wait`',
      );
    }
    if (system.commands - news.commands > patience.commands) {
      const version = versionOf(session);
      if (version === news.version && now - news.at > patience.time) {
        throw new Endless(
          'stopped, for the swarm has not changed for an hour, and the script looks again and again: give its loop an end, such as `timeout 10m`',
        );
      }
      if (version !== news.version) news = { version, at: now, commands: system.commands };
    }
    const hasAdvanced = system.processes.advance();
    if (hasAdvanced || tools.isWaiting) {
      if (!hasAdvanced) await tools.runNext();
      active = now;
      continue;
    }
    if (main.status !== undefined || session.properties.hasFailed) return;
    // A step skips cancelled events. It must not skip past this moment, whose end `lab wait to` may be waiting for.
    if ((session.swarm.world.nextAt ?? timeLimit) <= now && now < timeLimit) session.fibers.step(now);
    else if (!session.fibers.step(timeLimit)) {
      throw new OutOfTime('stopped, for the script has used all its virtual time, 24 hours');
    }
  }
}

/** Grows with every change of the swarm. */
function versionOf({ swarm }: Session): number {
  return Math.max(0, ...swarm.managers().map(([, { store }]) => store.version));
}

/** Explains a subject once a run has ended. @returns the exit code */
export function tellWhy(
  session: Session,
  subject: string,
  { out, err }: Pick<ScriptOptions, 'out' | 'err'>,
): number {
  try {
    out(`\n${explanationText(explain(session.swarm.world, subject))}\n`);
    return 0;
  } catch (error) {
    if (!(error instanceof ScenarioFailure)) throw error;
    err(`--explain ${subject}: ${error.message}\n`);
    return 1;
  }
}

/** The line that ran last, in the script or in another that it runs. */
function placeOf(file: string, { at }: LabSystem): string {
  if (at === undefined) return file;
  return `${at.source === basename(file) ? file : at.source}: line ${at.line}`;
}

function failureText(error: unknown, session: Session): string {
  if (error instanceof Endless) return error.message;
  if (error instanceof RangeError) return `stopped, for it asks for more than there is: ${error.message}`;
  if (error instanceof OutOfTime) return `at ${formatTime(session.swarm.world.now)}: ${error.message}`;
  const text = brokenText(error, session);
  if (text === undefined) throw error;
  return text;
}
