// Runs lines of the simulated shell for a server. Each line has a shell of its own on the first machine. They share
// the machines' files, which are in memory: no line can read or write a file of the host.

import { scriptFolder } from '../../lab/base/script-folder.ts';
import type { BackgroundJobs } from '../../lab/bash/background-jobs.ts';
import { LimitExceeded } from '../../lab/bash/errors.ts';
import { runShellToExit } from '../../lab/bash/lifecycle.ts';
import { createShell, runText } from '../../lab/bash/programs.ts';
import { Printer, TextInput } from '../../lab/bash/streams.ts';
import { Tools } from '../../lab/bash/tools/tools.ts';
import { BusyContainerWatch } from '../../lab/observe/busy-container.ts';
import type { Session } from '../../lab/session/session.ts';
import { Interrupt } from '../../lab/shell/program-context.ts';
import { Recorder } from '../../lab/shell/recorder.ts';
import { LabSystem, loginEnvironment } from '../../lab/shell/system.ts';
import { hour } from '../../simulation/model/duration.ts';
import type { LineResult } from '../../tools/run/client.ts';

/** The virtual time after which a line is stopped. */
const timeLimit = 24 * hour;
/** How many commands may run while no virtual time passes. */
const maxCommandsPerInstant = 100_000;
/** The most characters that a line may print. */
const maxOutput = 16 * 1024 * 1024;

export interface RunningLine {
  /** Whether the line has ended, and the jobs that it has started are waiting. */
  isOver(): boolean;
  result(): LineResult;
  kill(): void;
}

export class ShellLines {
  readonly #session: Session;
  readonly #jobs: BackgroundJobs | undefined;
  readonly #tools = new Tools();
  /** Created for the first line. */
  #system: LabSystem | undefined;
  /** For each line that is running, a function that ends it with a message. */
  readonly #stoppers = new Set<(message: string) => void>();
  /** The command count at the start of the current microsecond. */
  #moment: { readonly at: number; readonly commands: number } | undefined;
  #isAdvancing = false;

  /** @param jobs those of another shell, which run beside the lines */
  constructor(session: Session, jobs?: BackgroundJobs) {
    this.#jobs = jobs;
    this.#session = session;
  }

  /** Whether the next step runs commands. */
  get isReady(): boolean {
    return this.#system?.processes.isReady === true;
  }

  /** Whether no line or job runs. */
  get isIdle(): boolean {
    return this.#system?.processes.isEmpty !== false && !this.#jobs?.areRunning();
  }

  /** The line runs as `step` is called. */
  start(line: string, input = ''): RunningLine {
    const session = this.#session;
    const tools = this.#tools;
    this.#system ??= new LabSystem({
      session,
      tools,
      interrupt: new Interrupt(),
      recorder: new Recorder(session),
      isShared: true,
    });
    const system = this.#system;
    const printed = { output: '', stdout: '', stderr: '' };
    const print = (stream: 'stdout' | 'stderr', text: string): void => {
      printed.output += text;
      printed[stream] += text;
    };
    const printer = (stream: 'stdout' | 'stderr'): Printer =>
      new Printer((text) => {
        // Nobody reads what a background job prints after its line has ended.
        if (!this.#stoppers.has(stop)) return;
        if (printed.output.length + text.length <= maxOutput) print(stream, text);
        else throw new LimitExceeded(`stopped: the line has printed more than ${maxOutput} characters`);
      });
    const main = system.processes.start((proc) => {
      const host = session.swarm.machines[0]?.name ?? '';
      const shell = createShell(system, proc, {
        name: 'bash',
        host,
        cwd: scriptFolder,
        env: loginEnvironment,
      });
      shell.descriptors.set(0, new TextInput(input));
      shell.descriptors.set(1, printer('stdout'));
      shell.descriptors.set(2, printer('stderr'));
      return runShellToExit(shell, () => runText(shell, line));
    });
    let wasStopped = false;
    const stop = (message: string): void => {
      if (!this.#stoppers.delete(stop)) return;
      wasStopped = true;
      print('stderr', `bash: ${message}\n`);
      main.kill('KILL');
    };
    this.#stoppers.add(stop);
    this.#moment = undefined;
    const deadline = session.swarm.world.now + timeLimit;
    const busyContainers = new BusyContainerWatch();
    return {
      isOver: () => {
        if (session.swarm.world.now > deadline)
          stop('stopped: the line has run for 24 hours of virtual time');
        const busy = busyContainers.find(session.swarm);
        // With a `sleep` or a timeout, the line ends by itself.
        if (
          busy !== undefined &&
          main.status === undefined &&
          session.fibers.deadline === Number.POSITIVE_INFINITY
        )
          stop(`stopped: a busy loop in the container ${busy}; a loop that waits needs \`sleep 1\``);
        return main.status !== undefined && !system.processes.isReady && !tools.isWaiting;
      },
      result: () => {
        this.#stoppers.delete(stop);
        return { exitCode: wasStopped ? 1 : (main.status ?? 1), ...printed };
      },
      kill: () => stop('killed'),
    };
  }

  /** As `Fibers.step`, but first runs the processes that are ready. */
  step(limit: number): boolean {
    const { fibers, swarm } = this.#session;
    // A command may complete a request, whose response then asks for time.
    if (this.#isAdvancing) return false;
    const system = this.#system?.processes.isEmpty === false ? this.#system : undefined;
    if (system === undefined && !this.#jobs?.areRunning()) return fibers.step(limit);
    this.#isAdvancing = true;
    try {
      if (this.#jobs?.advance() || (system !== undefined && this.#advance(system))) return true;
    } finally {
      this.#isAdvancing = false;
    }
    if (this.#tools.isWaiting) this.#tools.runNext();
    // A step must not skip past the current microsecond, whose end `lab wait to` may be waiting for.
    else if ((swarm.world.nextAt ?? Number.POSITIVE_INFINITY) <= swarm.world.now)
      fibers.step(swarm.world.now);
    else return fibers.step(limit);
    return true;
  }

  /** Ends all lines and their background jobs. */
  stopAll(message: string): void {
    for (const stop of this.#stoppers) stop(message);
    this.#system?.processes.killAll();
    this.#moment = undefined;
  }

  #advance({ processes, commands }: LabSystem): boolean {
    const { now } = this.#session.swarm.world;
    if (now !== this.#moment?.at) this.#moment = { at: now, commands };
    try {
      if (commands - this.#moment.commands <= maxCommandsPerInstant) return processes.advance();
      throw new LimitExceeded('stopped: a busy loop; a loop that waits needs `sleep 1` or `lab wait`');
    } catch (error) {
      if (!(error instanceof LimitExceeded || error instanceof RangeError)) throw error;
      this.stopAll(error.message);
      return true;
    }
  }
}
