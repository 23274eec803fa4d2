// Connects bash to a session: gives its shells the world, the machines' files and the programs.

import { type Omission, omissionOf, omissionText } from '../../simulation/model/not-simulated.ts';
import { daemonPid } from '../base/daemon.ts';
import { WorldReplaced } from '../base/fibers.ts';
import { scriptFolder } from '../base/script-folder.ts';
import { quoted } from '../base/shell-words.ts';
import type { FileTree } from '../bash/files.ts';
import { evaluate } from '../bash/interpreter.ts';
import { Processes } from '../bash/processes.ts';
import type { Interceptor, Shell, ShellProgram, System } from '../bash/shell.ts';
import type { Place } from '../bash/status-causes.ts';
import { Printer } from '../bash/streams.ts';
import { launcherPrograms } from '../bash/tools/launchers.ts';
import { filePrograms } from '../bash/tools/small-tools.ts';
import { labelCommand } from '../session/added-machines.ts';
import type { Session } from '../session/session.ts';
import type { VariableSettings } from '../session/variables.ts';
import { MachineFiles } from './machine-files.ts';
import type { Interrupt, ProgramContext } from './program-context.ts';
import { composeProgram, curlProgram, dockerProgram, labProgram, wgetProgram } from './programs/docker.ts';
import { dockerMachineProgram } from './programs/docker-machine.ts';
import { editorPrograms } from './programs/editors.ts';
import { interactivePrograms } from './programs/interactive.ts';
import { machinePrograms } from './programs/machines.ts';
import { notInstalled, packageManagers, whyNotInstalled } from './programs/out-of-scope.ts';
import { reachabilityPrograms } from './programs/reachability.ts';
import { remotePrograms } from './programs/remote.ts';
import { timePrograms } from './programs/time.ts';
import { watchProgram } from './programs/watch.ts';
import type { Recorder } from './recorder.ts';

/** The environment of a login shell. */
export const loginEnvironment: ReadonlyMap<string, string> = new Map([
  ['HOME', '/root'],
  ['USER', 'root'],
  ['LOGNAME', 'root'],
  ['SHELL', '/bin/bash'],
  ['TERM', 'dumb'],
  ['EDITOR', 'editor'],
  ['PATH', '/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin'],
]);

/** The prompt, such as `manager1:~$ `. */
export function promptAt({ host, cwd }: Pick<Shell, 'host' | 'cwd'>): string {
  const shown =
    cwd === scriptFolder
      ? '~'
      : cwd.startsWith(`${scriptFolder}/`)
        ? `~${cwd.slice(scriptFolder.length)}`
        : cwd;
  return `${host}:${shown}$ `;
}

export class LabSystem implements System {
  readonly processes: Processes;
  readonly session: Session;
  readonly files: MachineFiles;
  commands = 0;
  at?: Shell;
  interceptor?: Interceptor;
  readonly evaluate = evaluate;
  readonly onFailure: System['onFailure'];
  readonly onError: System['onError'];
  readonly onTrace: System['onTrace'];
  readonly history: System['history'];
  readonly #interrupt: Interrupt;
  readonly #programs: ReadonlyMap<string, ShellProgram>;
  readonly #recorder: Recorder | undefined;

  /**
   * @param sibling the system of another terminal of the session, whose processes and files this one shares
   */
  constructor(surroundings: ProgramContext, sibling?: LabSystem) {
    const { session, tools, interrupt, history = () => [] } = surroundings;
    this.history = history;
    this.session = session;
    this.onFailure = surroundings.onFailure;
    this.onError = surroundings.onError;
    this.onTrace = surroundings.onTrace;
    this.processes = sibling?.processes ?? new Processes();
    this.#interrupt = interrupt;
    this.#recorder = surroundings.recorder;
    this.files = sibling?.files ?? new MachineFiles(session);
    const programs: readonly (readonly [string, ShellProgram])[] = [
      ['docker', dockerProgram(surroundings, this)],
      ['docker-compose', composeProgram(surroundings, this)],
      ['lab', labProgram(surroundings)],
      ['curl', curlProgram(surroundings)],
      ['wget', wgetProgram(surroundings)],
      ...tools.programs,
      ...filePrograms,
      ...machinePrograms(surroundings),
      ...remotePrograms(surroundings),
      ...reachabilityPrograms(surroundings),
      ['docker-machine', dockerMachineProgram(surroundings, this.files)],
      ...launcherPrograms,
      ...editorPrograms(surroundings),
      ...packageManagers(surroundings),
      ...timePrograms(surroundings),
      ['watch', watchProgram(surroundings)],
      ...(surroundings.typing ? interactivePrograms(surroundings.typing) : []),
      ...(surroundings.programs ?? []),
    ];
    this.#programs = new Map(
      programs.map(([name, program]) => [
        name,
        endingWithWorld(this.files.withMachineDisks(name, asCommand(name, program, surroundings))),
      ]),
    );
    this.files.install(this.#programs.keys());
  }

  onOmission = (omission: Omission, place: Place | undefined): void =>
    this.session.notSimulated.addCommand(omission, place);

  /** Explains a missing program. Records a caveat even for `command -v`, as a real machine may have it. */
  whyNotInstalled = (name: string): string | undefined => {
    const reason = whyNotInstalled(name);
    this.onOmission(omissionOf(name, reason ?? notInstalled), this.at?.place);
    return reason && omissionText(reason);
  };

  onAssign = (name: string, value: string, isSourced: boolean): void =>
    this.session.valueWatcher?.variable(name, value, isSourced);

  get givenVariables(): VariableSettings {
    return this.session.variables;
  }

  takeInterrupt = (): boolean => this.#interrupt.take();

  now = (): number => this.session.date;

  dateOn = (host: string): number => this.session.dateOn(host);

  serviceOf = (host: string, pid: number): string | undefined =>
    pid === daemonPid(this.session.swarm, host) ? 'dockerd' : undefined;

  draw = (bound: number): number => this.session.random('script', bound);

  program = (name: string): ShellProgram | undefined => {
    const program = this.#programs.get(name);
    if (program === undefined) return undefined;
    const recorded = this.#recorder?.program(name, program) ?? program;
    return containingBugs(name, name === 'docker' ? this.#labellingAddedMachines(recorded) : recorded);
  };

  #labellingAddedMachines(docker: ShellProgram): ShellProgram {
    const { session } = this;
    const isTyped = this.#recorder === undefined;
    return function* (call) {
      const command = labelCommand(session, call.args);
      if (command === undefined) return yield* docker(call);
      const status = yield* docker({ ...call, args: command.args });
      for (const args of status === 0 ? command.followers() : []) {
        const line = ['docker', ...args].map(quoted).join(' ');
        if (isTyped) session.history?.add(session.swarm.world.now, call.shell.host, line);
        yield* docker({ ...call, args, output: new Printer(() => {}) });
      }
      return status;
    };
  }

  /** After another world is loaded, a shell whose machine no longer exists moves to the first machine. */
  resolveHost = (host: string): string => {
    const { machines } = this.session.swarm;
    return machines.some(({ name }) => name === host) ? host : (machines[0]?.name ?? host);
  };

  filesOf = (host: string): FileTree => this.files.of(host);
}

/** Exit code of a program that hit a bug: `EX_SOFTWARE` of sysexits.h. */
const internalError = 70;

/** Errors thrown by JavaScript or `assert`. swarmlab's own error classes are control flow, or end the run. */
const bugs: ReadonlySet<unknown> = new Set([Error, TypeError, ReferenceError, SyntaxError, URIError]);

/**
 * Wraps a program so that a bug in it fails only that command. Running out of memory also fails only the
 * command in an interactive shell, but stops a script.
 */
function containingBugs(name: string, program: ShellProgram): ShellProgram {
  return function* (call) {
    try {
      return yield* program(call);
    } catch (error) {
      if (error instanceof RangeError && call.shell.isInteractive) {
        call.errors.print(`${name}: out of memory: ${error.message}\n`);
        return 1;
      }
      if (!(error instanceof Error && bugs.has(error.constructor))) throw error;
      call.errors.print(`${name}: internal error, which is a bug in swarmlab: ${error.message}\n`);
      return internalError;
    }
  };
}

/** Runs a program as a command of the session. If `failsCommand` selects it, it exits with 1 instead. */
function asCommand(
  name: string,
  program: ShellProgram,
  { session, failsCommand }: ProgramContext,
): ShellProgram {
  return function* (call) {
    const { place } = call.shell;
    const words = [name, ...call.args];
    if (failsCommand?.(words, place)) return 1;
    return yield* session.commands.run(
      { words, ...(place && { location: `${place.file}: line ${place.line}` }) },
      program(call),
    );
  };
}

/** When its world is replaced, a program exits with 1, as if its connection had dropped. */
function endingWithWorld(program: ShellProgram): ShellProgram {
  return function* (call) {
    try {
      return yield* program(call);
    } catch (error) {
      if (error instanceof WorldReplaced) return 1;
      throw error;
    }
  };
}
