// Runs command lines on a copy of the learner's world, so that they leave no trace in it or in its event log.
// Most are conditions: the read-only commands with which a lesson tests whether a step is done.

import { scriptFolder } from '../../lab/base/script-folder.ts';
import { runShellToExit } from '../../lab/bash/lifecycle.ts';
import { createShell, runText } from '../../lab/bash/programs.ts';
import type { Shell, ShellProgram, System } from '../../lab/bash/shell.ts';
import { Capture, TextInput } from '../../lab/bash/streams.ts';
import { Tools } from '../../lab/bash/tools/tools.ts';
import { replayUntil } from '../../lab/explain/replay.ts';
import { runningContainersOn } from '../../lab/observe/running.ts';
import { Session } from '../../lab/session/session.ts';
import { Interrupt } from '../../lab/shell/program-context.ts';
import { commandLine } from '../../lab/shell/programs/docker.ts';
import { LabSystem, loginEnvironment } from '../../lab/shell/system.ts';
import type { Swarm } from '../../simulation/cluster/swarm.ts';
import { minute, second } from '../../simulation/model/duration.ts';
import { type Observation, observationIn } from './observation.ts';

/** What a command has done in the copy. */
export interface Trace {
  /** The arguments of the programs that the command has run, including their names. */
  readonly words: readonly string[];
  readonly hasRequested: boolean;
  /** The virtual time of the copy at which it has ended. */
  readonly endedAt: number;
}

export interface CommandResult {
  readonly succeeded: boolean;
  readonly output: string;
  /** Standard error, or the reason why the command was rejected or stopped. */
  readonly error: string;
  /** The command can never succeed: it is unknown, malformed or not read-only. */
  readonly isInvalid: boolean;
  readonly trace: Trace;
  /** If the error comes from `lab expect`: what it found, as a sentence for the learner. */
  readonly observation?: Observation | undefined;
}

/** The virtual time that a condition may take. `curl`, `docker service logs` and `responds` need some. */
const conditionTimeout = 30 * second;
const scriptTimeout = 30 * minute;
/** Stops busy loops. */
const maxCommands = 200_000;
/**
 * Commands that a condition may run although they change the world. Conditions need them to send requests, to
 * read files and to try a command in a container.
 */
const probes: ReadonlyMap<string, RegExp> = new Map([
  ['lab', /^(?:volume|load) /],
  ['docker', /^(?:container )?(?:exec|run --rm) /],
]);

/** Errors that do not depend on the swarm. */
const invalidCommand = /command not found|syntax error|^Usage: /m;

export class Sandbox {
  readonly #original: Session;
  readonly #session = new Session({ seed: '1', cluster: { managers: 1, workers: 0 }, fresh: true });
  readonly #tools = new Tools();
  readonly #system = new LabSystem({
    session: this.#session,
    tools: this.#tools,
    interrupt: new Interrupt(),
  });
  /** The learner's login shell, whose files the commands see. */
  readonly #loginShell: Shell | undefined;
  /** The shell functions that the lesson's setup defined. The learner cannot redefine them. */
  readonly #functions: Shell['functions'];
  /**
   * In an exercise: the variables as the setup left them. The learner's variables and functions are ignored.
   */
  readonly #sealedVariables: Shell['variables'] | undefined;
  /** The virtual time at which the step began. Commands get it as `STEP_START`, in the form of `date +%s.%N`. */
  stepStart = 0;

  /** Create it when the setup has run. @param isSealed for an exercise */
  constructor(original: Session, loginShell: Shell | undefined, isSealed = false) {
    this.#original = original;
    this.#loginShell = loginShell;
    this.#functions = new Map(loginShell?.functions);
    this.#sealedVariables = isSealed ? loginShell?.variables.copy() : undefined;
    original.onWorldReplaced(() => {
      this.stepStart = 0;
    });
  }

  /** Takes a new copy of the learner's world, as it is now or as it was at the virtual time `at`. */
  refresh(at?: number): void {
    const { swarm } = this.#original;
    this.#session.copy(this.#original, at === undefined ? swarm : swarm.at(replayUntil(swarm.world, at)));
    this.#session.secrets.explanations = {};
  }

  /** The current copy. */
  get swarm(): Swarm {
    return this.#session.swarm;
  }

  /** The virtual time of the copy. */
  get now(): number {
    return this.#session.swarm.world.now;
  }

  /** Lets virtual time pass in the copy. */
  pass(duration: number): void {
    this.#session.swarm.world.runUntil(this.now + duration);
  }

  /** Kills the container of every task in the copy. */
  killTasks(): void {
    const { swarm } = this;
    for (const { name } of swarm.machines)
      for (const { task } of runningContainersOn(swarm.world, name))
        swarm.postCommand(name, { kind: 'node.kill', taskId: task.id });
  }

  /** Runs a read-only command on the current copy. */
  condition(command: string): CommandResult {
    let rejection: string | undefined;
    const writable = this.#writableSystem();
    const probing = (name: string): ShellProgram | undefined => {
      const program = writable.program(name);
      return (
        program &&
        ((call) => {
          const { shell, args } = call;
          if (!probes.get(name)?.test(commandLine(args))) return program(call);
          return program({
            ...call,
            shell: shell.copy(shell.proc, { descriptors: shell.descriptors, system: writable }),
          });
        })
      );
    };
    const system: System = {
      ...writable,
      program: probing,
      rejectWrite: (reason) => {
        rejection = reason;
      },
    };
    const result = this.#run(command, system, conditionTimeout);
    return rejection === undefined
      ? result
      : { ...result, succeeded: false, error: rejection, isInvalid: true };
  }

  /** Runs a command that may change the current copy and advance its time. */
  script(command: string): CommandResult {
    return this.#run(command, this.#writableSystem(), scriptTimeout);
  }

  #writableSystem(): System {
    return { ...this.#system, filesOf: this.#loginShell?.system.filesOf ?? this.#system.filesOf };
  }

  /** The first running manager, or else the first machine, wherever the learner is logged in. */
  get #host(): string {
    const { swarm } = this.#session;
    const managers = new Set(swarm.managers().map(([name]) => name));
    const machine = swarm.machines.find(({ name }) => managers.has(name) && !swarm.world.isPaused(name));
    return (machine ?? swarm.machines[0])?.name ?? '';
  }

  #run(command: string, system: System, timeout: number): CommandResult {
    const [output, errors] = [new Capture(), new Capture()];
    this.#session.checks.unmetExpectation = undefined;
    this.#session.errorFact = undefined;
    const words: string[] = [];
    this.#session.commands.onStart = (sender) => words.push(...sender.words);
    const { journal } = this.swarm.world;
    const inputs = journal.length;
    const main = system.processes.start((proc) => {
      const host = this.#host;
      const shell = createShell(system, proc, {
        name: 'bash',
        host,
        cwd: scriptFolder,
        env: loginEnvironment,
      });
      shell.variables = (this.#sealedVariables ?? this.#loginShell?.variables)?.copy() ?? shell.variables;
      const learnerFunctions = this.#sealedVariables === undefined ? (this.#loginShell?.functions ?? []) : [];
      for (const [name, body] of learnerFunctions)
        if (name !== 'docker' && name !== 'lab') shell.functions.set(name, body);
      for (const [name, body] of this.#functions) shell.functions.set(name, body);
      shell.descriptors.set(0, new TextInput(''));
      shell.descriptors.set(1, output);
      shell.descriptors.set(2, errors);
      const start = (this.#original.view.calendar.dateOf(this.stepStart) / second).toFixed(6);
      const environment = `unset DOCKER_CONTEXT DOCKER_HOST LANG LC_ALL; HOSTNAME=${host}; STEP_START=${start}000`;
      return runShellToExit(shell, () => runText(shell, `${environment}; ${command}`));
    });
    const deadline = this.#session.swarm.world.now + timeout;
    while (main.status === undefined && system.commands < maxCommands) {
      if (system.processes.advance()) continue;
      if (this.#tools.isWaiting) this.#tools.runNext();
      else if (!this.#session.fibers.step(deadline)) break;
    }
    const { status } = main;
    main.kill('KILL');
    system.processes.advance();
    const error =
      status === undefined ? 'the command does not end' : errors.text.replace(/^bash: line \d+: /gm, '');
    const observation = observationIn(this.#session);
    const isInvalid = status === 127 || observation === 'malformed' || invalidCommand.test(error);
    const hasRequested = journal
      .slice(inputs)
      .some(({ input }) => input.kind === 'command' && input.body.kind === 'requests.start');
    const result = {
      succeeded: status === 0 && !isInvalid,
      output: output.text,
      error: error.trim(),
      isInvalid,
      trace: { words, hasRequested, endedAt: this.now },
    };
    const isOnlyError = result.error !== '' && !result.error.includes('\n');
    return isOnlyError && !isInvalid ? { ...result, observation } : result;
  }
}
