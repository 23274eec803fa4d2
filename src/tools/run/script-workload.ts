// Runs a bash script as a workload. The shell reports failed commands in two ways: `onError` gets a failed
// program even if the script handles it (with `||` or `if`), and `onFailure` gets only unhandled failures.

import { LimitReached } from '../../lab/base/fibers.ts';
import { scriptFolder } from '../../lab/base/script-folder.ts';
import { quoted } from '../../lab/base/shell-words.ts';
import { formatTime } from '../../lab/base/time.ts';
import type { BackgroundJobs } from '../../lab/bash/background-jobs.ts';
import { LimitExceeded } from '../../lab/bash/errors.ts';
import { runShellToExit } from '../../lab/bash/lifecycle.ts';
import type { Process } from '../../lab/bash/processes.ts';
import { createShell, shebangOptions } from '../../lab/bash/programs.ts';
import type { CommandFailure, Shell } from '../../lab/bash/shell.ts';
import type { Place } from '../../lab/bash/status-causes.ts';
import { AbsentKeyboard, Printer } from '../../lab/bash/streams.ts';
import { Tools } from '../../lab/bash/tools/tools.ts';
import { recordedRaces } from '../../lab/session/export/header.ts';
import type { Session } from '../../lab/session/session.ts';
import type { Terminal } from '../../lab/session/terminal.ts';
import { watchForEndlessWait, withWaits } from '../../lab/session/waiting.ts';
import type { ClusterRequest } from '../../lab/setup/cluster.ts';
import { defaultCluster } from '../../lab/setup/cluster.ts';
import { isLineByLine, runMainScript } from '../../lab/shell/line-by-line.ts';
import { Interrupt } from '../../lab/shell/program-context.ts';
import { commandLine } from '../../lab/shell/programs/docker.ts';
import { Recorder } from '../../lab/shell/recorder.ts';
import { startsWithCluster, stopOnFailedSetup } from '../../lab/shell/setup-guard.ts';
import { LabSystem, loginEnvironment } from '../../lab/shell/system.ts';
import { hour, second } from '../../simulation/model/duration.ts';
import { refusalLines, StandIns } from './stand-ins.ts';
import {
  type Execution,
  errorLine,
  type FailedDeploy,
  type Fill,
  firstSignalStatus,
  mustStop,
  type Workload,
  type WorkloadFailure,
  type WorkloadIo,
} from './workload.ts';

/** The virtual time after which a script is stopped. */
const timeLimit = 24 * hour;
/** How many simple commands may run without a pause before the script counts as a busy loop. */
const maxCommandsWithoutPause = 500_000;
/** The virtual time for which a script must be idle to count as paused. */
const minPause = second;
/** A script is stopped once it has polled an unchanged swarm for more than both of these. */
const pollingLimit = { time: hour, commands: 30_000 };
const notFoundStatus = 127;

export interface Script {
  /** Its path, for messages. */
  readonly file: string;
  readonly text: string;
  /** The machines of the swarm, until the script calls `lab cluster`. Default: 3 managers and 3 workers. */
  readonly cluster?: ClusterRequest;
  /**
   * Where the script is on the first machine: the folder with its files, and its path in that folder.
   * Default: the folder that all machines share.
   */
  readonly place?: {
    readonly folder: string;
    readonly path: string;
    /** Default: `folder`. */
    readonly cwd?: string;
  };
  /** The machines start without being in a swarm. */
  readonly fresh?: boolean;
  /** The values of `--stand-in`. */
  readonly standIn?: readonly string[];
  /** The values of `--arg`. */
  readonly arg?: readonly string[];
  /** The values of `--env-file`, and what those files set. */
  readonly envFile?: readonly string[];
  readonly variables?: readonly (readonly [name: string, value: string])[];
}

export function scriptWorkload(script: Script, fill: Fill): Workload {
  const { cluster = defaultCluster, fresh = false } = script;
  const races = recordedRaces(script.text);
  return {
    setup: { cluster, fresh, ...(races && { races }) },
    replacesWorld: startsWithCluster(script.text),
    start: (session, io) => {
      const execution = new ScriptExecution(script, session, io);
      fill(execution.system.filesOf(session.swarm.machines[0]?.name ?? ''), script.place?.folder);
      return execution;
    },
  };
}

class ScriptExecution implements Execution {
  readonly system: LabSystem;
  readonly jobs: BackgroundJobs;
  readonly #script: Script;
  readonly #session: Session;
  readonly #io: WorkloadIo;
  readonly #standIns: StandIns;
  readonly #tools = new Tools();
  /** The latest failure that the script has not handled. With `set -e`, this failure ends the script. */
  #lastFailure: WorkloadFailure | undefined;
  /** The latest error of a program since the first injected fault, handled or not. */
  #lastErrorUnderFaults: Required<Pick<WorkloadFailure, 'location' | 'message' | 'at'>> | undefined;
  /** The latest line of standard error, and how many commands had run by then. */
  #lastStderr = { text: '', commands: 0 };
  /** Each `docker stack deploy` that failed before any injected fault. */
  readonly #failedDeploys: FailedDeploy[] = [];
  /** The shell of the last command that was not part of a background job. */
  #foreground: Shell | undefined;
  readonly #failedLines = new Set<string>();

  constructor(script: Script, session: Session, io: WorkloadIo) {
    this.#script = script;
    this.#session = session;
    this.#io = io;
    for (const [name, value] of script.variables ?? [])
      session.valueWatcher?.variable(name, value, /* isFromFile */ true);
    session.valueWatcher?.script(script.text);
    session.variables.source = script.text;
    const recorder = new Recorder(session);
    const onFailure = (failure: CommandFailure): void => {
      recorder.onFailure(failure);
      this.#onFailure(failure);
    };
    const { skipsLab, holdsLabUntil, onTrace, failsCommand } = io;
    this.#standIns = new StandIns(script.standIn ?? [], () => session.notSimulated);
    this.system = new LabSystem({
      session,
      tools: this.#tools,
      interrupt: new Interrupt(),
      recorder,
      // An exported plan has lines that were typed, and a typo at a prompt fails nothing.
      checksRefusals: !isLineByLine(script.text),
      onFailure,
      onError: (failure) => this.#onError(failure),
      failsCommand:
        failsCommand && ((words, place) => failsCommand({ words, location: this.location(place) })),
      skipsLab,
      holdsLabUntil,
      onTrace,
      hostStandIns: this.#standIns.hosts,
      withRealFiles: withNoticeOfWrites,
    });
    const enter = (shell: Shell): StandIns => {
      if (!shell.proc.isInBackground) this.#foreground = shell;
      return this.#standIns;
    };
    this.system.interceptor = {
      run: (shell, words, program) => enter(shell).run(shell, words, program),
      runBuiltin: (shell, words, builtin) => enter(shell).runBuiltin(shell, words, builtin),
    };
    this.system.files.install(this.#standIns.programs);
    this.jobs = jobsOf(session, this.system, this.#tools);
  }

  /** The file and line of the last command that ran, which may be in a script that this one calls. */
  location(place = this.system.at?.place): string {
    const { file } = this.#script;
    return place === undefined
      ? file
      : `${place.file === nameOf(this.#script) ? file : place.file}: line ${place.line}`;
  }

  failedLines(): Iterable<string> {
    return this.#failedLines;
  }

  failedDeploy(): FailedDeploy | undefined {
    return this.#failedDeploys.find(({ isTested }) => !isTested) ?? this.#failedDeploys[0];
  }

  run(): WorkloadFailure | undefined {
    const { system } = this;
    const { text } = this.#script;
    const { out = () => {}, err } = this.#io;
    const session = this.#session;
    const printError = (text: string): void => {
      if (text.trim() !== '') this.#lastStderr = { text, commands: system.commands };
      session.narrator?.onStderr(text, session.commands.current?.words);
      err?.(text);
    };
    const main = system.processes.start((proc) => {
      const host = session.swarm.machines[0]?.name ?? '';
      const shell = createShell(system, proc, {
        name: nameOf(this.#script),
        host,
        cwd: this.#script.place?.cwd ?? this.#script.place?.folder ?? scriptFolder,
        env: new Map([...loginEnvironment, ...(this.#script.variables ?? []), ...session.variables.values]),
        positional: this.#script.arg ?? [],
        options: shebangOptions(text),
      });
      stopOnFailedSetup(system, shell);
      if (startsWithCluster(text)) countSecondsInNextWorld(shell, session);
      shell.descriptors.set(0, new AbsentKeyboard());
      shell.descriptors.set(1, new Printer(out));
      shell.descriptors.set(2, new Printer(printError));
      return runShellToExit(shell, () => runMainScript(shell, text, session));
    });
    session.properties.currentLine = () =>
      main.status === undefined && this.#foreground ? this.location(this.#foreground.place) : undefined;
    try {
      drive(session, system, this.jobs, main, this.#io);
    } catch (error) {
      return {
        exitCode: 1,
        message: withWaits(limitText(error, session), session),
        wasStopped: true,
      };
    }
    const { status: exitCode = 0 } = main;
    if (exitCode === 0) return undefined;
    const last = this.#lastFailure;
    const failure = last?.exitCode === exitCode ? last : { exitCode, message: this.#messageOf(exitCode) };
    return {
      ...this.#withCause(failure),
      ...this.#adviceAfter(failure),
      ...(isLineByLine(text) && { isComplete: true }),
    };
  }

  /** Advice for a script that may have failed because a command (the `refusal`) is not simulated. */
  #adviceAfter(failure: WorkloadFailure): Pick<WorkloadFailure, 'advice'> {
    const { refusal } = this.#standIns;
    if (refusal === undefined) return {};
    const location = this.location(refusal.place);
    const isCertain = refusal.effect === 'fatal' || location === (failure.location ?? this.location());
    // After a fault, advise only if the refusal has ended the script (`set -e`) or is on the failing line.
    if (!isCertain && this.#session.faults.schedule.faults.length > 0) return {};
    return { advice: refusalLines(refusal, location, isCertain) };
  }

  /** Adds the program error that led to a failure. The script may have hidden the error, or called `exit`. */
  #withCause(failure: WorkloadFailure): WorkloadFailure {
    const cause = this.#lastErrorUnderFaults;
    if (cause === undefined) return failure;
    const { location, message, at } = cause;
    const isSameCommand =
      failure.location === undefined ? at === this.#session.swarm.world.now : failure.location === location;
    if (isSameCommand) return { ...failure, location, message, at };
    return {
      ...failure,
      message: `${failure.message}; the last error before was in ${location}: ${message}`,
      at,
    };
  }

  #onError({ status, words = [], message = '', place }: CommandFailure): void {
    const { faults, swarm } = this.#session;
    if (status === notFoundStatus) this.#io.onNotFound?.(errorLine(message));
    const wasKilledSilently = status >= firstSignalStatus && message === '';
    if (faults.schedule.faults.length === 0 || wasKilledSilently) return;
    const [line, location] = [words.map(quoted).join(' '), this.location(place)];
    const error = errorLine(message) || `exit status ${status}`;
    this.#lastErrorUnderFaults = { location, message: `${line}: ${error}`, at: swarm.world.now };
    this.#io.onErrorUnderFaults?.({ line, location, words, message: error });
  }

  #onFailure({ status, words, message, isCaptured, place, causes }: CommandFailure): void {
    const location = this.location(place);
    // The shell reports the status of a failed docker command again, for its statement.
    if (message === undefined && this.#lastFailure?.location === location) return;
    const failure = {
      exitCode: status,
      location,
      message: errorLine(message ?? '') || this.#messageOf(status, place),
      ...(words?.[0] === 'docker' && message && { isRefused: true as const }),
    };
    this.#lastFailure = failure;
    // A failure without an error message does not count, because it is often an answer, as from `grep -q` or `((n++))`.
    if (this.#lastStderr.commands === this.system.commands) this.#failedLines.add(location);
    // Report only a command's own error: not the bare status of a statement, and not an end by a signal.
    if (words === undefined || message === undefined || status >= firstSignalStatus) return;
    const isDeploy = words[0] === 'docker' && commandLine(words.slice(1)).startsWith('stack deploy ');
    const { schedule, ownChanges } = this.#session.faults;
    if (isDeploy && schedule.faults.length === 0) {
      // The failure may be intended: a deploy during an outage, a bad release that `--detach=false` waits for,
      // or an error that the script captures in order to check it.
      const isTested =
        ownChanges.hasFault || isCaptured || words.some((word) => /^(?:--detach|-d)=/.test(word));
      const deploy = { location, isTested: isTested || isLineByLine(this.#script.text) };
      this.#failedDeploys.push(deploy);
      causes?.add(deploy);
    }
    this.#io.onFailure?.({ line: words.map(quoted).join(' '), location, words, message: failure.message });
  }

  /** The error message of the last command, or of the one before it, as in `echo why >&2; exit 1`. */
  #messageOf(status: number, place?: Place): string {
    const { text, commands } = this.#lastStderr;
    const { text: script } = this.#script;
    const source =
      place?.file === nameOf(this.#script) ? script.split('\n')[place.line - 1]?.trim() : undefined;
    return (
      (this.system.commands - commands <= 1 && errorLine(text)) ||
      `${source ? `${source}: ` : ''}exit status ${status}`
    );
  }
}

/** Prints where each written file is. In a script, `lab save` writes only to the simulated disk. */
function withNoticeOfWrites(terminal: Terminal): Terminal {
  return {
    ...terminal,
    writeFile: (path, text) => {
      terminal.writeFile(path, text);
      terminal.err(
        `${path} is on the simulated machine, not on your disk, and is lost when the script ends: print it with \`cat\` to keep it\n`,
      );
    },
  };
}

/** `$SECONDS` does not count the time in which a script's first swarm forms. */
function countSecondsInNextWorld(shell: Shell, session: Session): void {
  const first = shell.startedAt;
  session.onWorldReplaced(() => {
    if (shell.startedAt === first) shell.startedAt = session.date;
  });
}

function nameOf({ file, place }: Script): string {
  return place?.path ?? file.split(/[/\\]/).at(-1) ?? file;
}

/** All processes of a script. Once the script has ended, only its background jobs remain. */
function jobsOf(session: Session, system: LabSystem, tools: Tools): BackgroundJobs {
  let lastActiveAt = 0;
  let commandsAtPause = 0;
  return {
    areRunning: () => !system.processes.isEmpty,
    advance: () => {
      const { now } = session.swarm.world;
      if (now - lastActiveAt >= minPause) commandsAtPause = system.commands;
      if (system.commands - commandsAtPause > maxCommandsWithoutPause) {
        throw new LimitExceeded(
          'stopped: the script is in a busy loop; a loop that waits needs `sleep 1` or `lab wait`',
        );
      }
      if (!system.processes.advance()) {
        if (!tools.isWaiting) return false;
        tools.runNext();
      }
      lastActiveAt = now;
      return true;
    },
  };
}

/** Advances virtual time as fast as possible, until `main` has ended and no other process is runnable. */
function drive(
  session: Session,
  system: LabSystem,
  jobs: BackgroundJobs,
  main: Process,
  io: WorkloadIo,
): void {
  let lastChange = { version: 0, at: 0, commands: 0 };
  const whyEndless = watchForEndlessWait(session, timeLimit);
  for (;;) {
    const { now } = session.swarm.world;
    if (system.commands - lastChange.commands > pollingLimit.commands) {
      const version = versionOf(session);
      if (version === lastChange.version && now - lastChange.at > pollingLimit.time) {
        throw new LimitExceeded(
          'stopped: the script has polled an unchanged swarm for an hour; give the loop a limit, such as `timeout 10m`',
        );
      }
      if (version !== lastChange.version) lastChange = { version, at: now, commands: system.commands };
    }
    if (jobs.advance()) continue;
    if (main.status !== undefined || mustStop(session, io)) return;
    const endless = whyEndless();
    if (endless !== undefined) throw new LimitReached(endless);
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
  return Math.max(0, ...swarm.allManagers().map(([, { store }]) => store.version));
}

/** @throws the error itself, unless it says that the script has reached a limit */
function limitText(error: unknown, session: Session): string {
  if (error instanceof LimitExceeded) return error.message;
  if (error instanceof RangeError) return `stopped: the script exceeded a resource limit: ${error.message}`;
  if (error instanceof LimitReached) return `at ${formatTime(session.swarm.world.now)}: ${error.message}`;
  throw error;
}
