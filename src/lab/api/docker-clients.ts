// Runs a scenario's docker commands: the simulated docker client talks to a machine's engine, and the world
// advances until the command exits. Inside a condition of `lab.until`, commands are read-only, take no
// virtual time and do not appear in the story (the readable log of the run).

import { noDaemonMessage } from '../../simulation/cluster/node-commands.ts';
import { engineVersionOf } from '../../simulation/cluster/shape.ts';
import type { Swarm } from '../../simulation/cluster/swarm.ts';
import { defaultAddress } from '../../simulation/docker/address.ts';
import { type ApiClient, createClient } from '../../simulation/docker/client.ts';
import { docker } from '../../simulation/docker/docker.ts';
import { failureText } from '../../simulation/docker/failure.ts';
import { clientStartupTime, credentialsOf, emptyConfig, FileError } from '../../simulation/docker/process.ts';
import { registryOf } from '../../simulation/docker/service/auth.ts';
import { createEngine, createReadOnlyEngine } from '../../simulation/engine/engine.ts';
import { type Fiber, sleepUntil } from '../../simulation/engine/fiber.ts';
import type { Endpoint } from '../../simulation/engine/http.ts';
import { ReadOnlyViolation } from '../../simulation/engine/node.ts';
import { hasDaemon } from '../../simulation/faults/actions.ts';
import { second } from '../../simulation/model/duration.ts';
import { releaseOf } from '../../simulation/model/engine-versions.ts';
import { attempt, ParseFailure } from '../../simulation/model/failure.ts';
import { NotReadOnly, Rejection } from '../base/failure.ts';
import { scriptFolder } from '../base/script-folder.ts';
import { quoted, splitCommandLine } from '../base/shell-words.ts';
import { formatTime, standardEpoch } from '../base/time.ts';
import { list, text } from '../base/validate.ts';
import { noteRead } from '../observe/cause/reads.ts';
import { noteStaleRead } from '../observe/stale-records.ts';
import type { TaskView } from '../observe/views.ts';
import { labelCommand } from '../session/added-machines.ts';
import { connect } from '../session/connect.ts';
import type { Driver } from './driver.ts';
import { listedStates, servicesWithListedReplicas } from './listed-replicas.ts';
import { withWatchedStates } from './task-reads.ts';
import { TypedServices } from './typed-services.ts';

/** A frozen machine accepts a connection but never responds. The command fails after this timeout. */
const frozenHostTimeout = 21 * second;

export interface Input {
  /** The command's standard input, such as the content of a config or a stack file. */
  readonly stdin?: string;
  readonly env?: Readonly<Record<string, string>>;
  /** Sends Ctrl-C after this many microseconds. */
  readonly interruptAfter?: number;
  /** Fails after this many microseconds. */
  readonly limit?: number;
}

/** The exit code and output of a command. */
export interface Output {
  readonly exitCode: number;
  readonly stdout: string;
  readonly stderr: string;
  /** stdout and stderr, interleaved in the order of writing. */
  readonly both: string;
}

/** One call of a property's condition. */
export interface ConditionCall {
  /** Whether `lab.alive` also returns unhealthy containers. */
  readonly countsUnhealthy: boolean;
  /** The name of a service with unhealthy containers, if the condition has called `lab.alive` for one. */
  unhealthyOf?: string;
  /** Like `unhealthyOf`, but set only if those containers give the service more containers than replicas. */
  surplusOf?: string;
}

export class DockerClients {
  /** Set while the condition of a property runs. */
  condition: ConditionCall | undefined;
  readonly #driver: Driver;
  readonly #engines = new Map<string, Endpoint>();
  /** The client configuration (`~/.docker`). All machines share it, but each has its own registry logins. */
  config = emptyConfig();
  #isReadOnly = false;
  #isPolling = false;

  constructor(driver: Driver) {
    this.#driver = driver;
    driver.session.onWorldReplaced(() => this.#engines.clear());
  }

  get typedServices(): Set<string> {
    return this.#driver.session.feature(TypedServices).names;
  }

  get swarm(): Swarm {
    return this.#driver.session.swarm;
  }

  /** Logs a machine in to the registry of an image. */
  logIn(machine: string, image: string): void {
    // An invalid image reference has no registry. The command itself reports the error.
    const registry = attempt(ParseFailure, () => registryOf(image));
    if (registry === undefined) return;
    const credentials = credentialsOf({ config: this.config, machine });
    if (!credentials.has(registry)) this.#driver.context.recorder?.implicitLogin(machine, registry);
    credentials.set(registry, { username: 'operator', password: '' });
  }

  /** True while a wait tries its condition. Only the value that ends the wait matters to a verdict. */
  get isPolling(): boolean {
    return this.#isPolling;
  }

  poll(condition: () => boolean): boolean {
    this.#isPolling = true;
    try {
      return condition();
    } finally {
      this.#isPolling = false;
    }
  }

  /** Runs the condition of a property. */
  evaluate<R>(call: ConditionCall, read: () => R): R {
    const outerCondition = this.condition;
    this.condition = call;
    try {
      return this.readOnly(read);
    } finally {
      this.condition = outerCondition;
    }
  }

  /** Runs a function during which docker commands are read-only. */
  readOnly<R>(read: () => R): R {
    const wasReadOnly = this.#isReadOnly;
    this.#isReadOnly = true;
    try {
      return read();
    } finally {
      this.#isReadOnly = wasReadOnly;
    }
  }

  /**
   * Runs a docker command, given as a command line or as its arguments.
   * @returns the standard output, without trailing newlines
   * @throws Rejection with docker's error message if the command fails
   */
  run(host: string, line: string | readonly string[], input?: Input): string {
    const words = dockerArgsOf(line);
    const command = labelCommand(this.#driver.session, words);
    const isChanged = command !== undefined && command.args.length < words.length;
    const output = this.#run(host, isChanged ? command.args : line, this.#withVariables(words, input));
    for (const args of command?.followers() ?? []) this.#run(host, args);
    return output;
  }

  /** Adds the variables from `--set` to the environment of a command that reads stack files. */
  #withVariables(words: readonly string[], input: Input | undefined): Input | undefined {
    const { variables } = this.#driver.session;
    if (!words.some((word) => word === 'stack' || word === 'compose')) return input;
    const commandEnv = Object.entries(input?.env ?? {}).map(
      ([name, value]) => [name, variables.assigned(name, value, /* isFromFile */ false)] as const,
    );
    return { ...input, env: Object.fromEntries([...variables.values, ...commandEnv]) };
  }

  #run(host: string, line: string | readonly string[], input?: Input): string {
    return this.#command(host, line, input, () => {
      const words = dockerArgsOf(line);
      const { exitCode, stdout, stderr } = this.#output(host, words, input);
      const errorOutput = trimNewlines(stderr);
      if (exitCode !== 0) throw new Rejection(errorOutput || `docker exited with code ${exitCode}`);
      if (errorOutput !== '') this.#onStderr(host, errorOutput);
      this.#driver.session.narrator?.onStderr(stderr, ['docker', ...words]);
      this.#noteStaleReplicas(words);
      this.#noteStaleStates(words, stdout);
      return trimNewlines(stdout);
    });
  }

  /**
   * Runs a streaming command, and returns stdout and stderr interleaved.
   * @throws Rejection if it fails before the stream starts
   */
  stream(host: string, line: readonly string[], input?: Input): string {
    return this.#command(host, line, undefined, () => {
      const { exitCode, stderr, both } = this.#output(host, dockerArgsOf(line), input);
      const brokeAfterStart = /^error from daemon in stream: /m.test(stderr);
      if (exitCode === 1 && !brokeAfterStart) throw new Rejection(trimNewlines(stderr));
      return trimNewlines(both);
    });
  }

  /**
   * Runs a listing command as an API call that returns data, and shows it as `line` in the story.
   * @throws Rejection with docker's error message
   */
  read<R>(host: string, line: readonly string[], read: (client: ApiClient) => Fiber<R>): R {
    return this.#command(host, line, undefined, () => {
      const address = { address: defaultAddress, endpoint: this.engine(host), failure: undefined };
      try {
        const listed = this.#drive(read(createClient(address, undefined)));
        this.#noteStaleReplicas(line);
        noteRead(this.swarm.world, line);
        return listed;
      } catch (error) {
        throw new Rejection(failureText(error));
      }
    });
  }

  engine(host: string): Endpoint {
    if (this.#isReadOnly) return createReadOnlyEngine(this.swarm, host);
    let engine = this.#engines.get(host);
    if (engine === undefined) {
      engine = this.#driver.session.notSimulated.watching(createEngine(this.swarm, host));
      this.#engines.set(host, engine);
    }
    return engine;
  }

  /** Runs `act` as a command, and adds the command and any error to the story. */
  #command<R>(host: string, command: string | readonly string[], input: Input | undefined, act: () => R): R {
    const line = textOf(command);
    if (this.#isReadOnly) return this.#readOnlyCommand(host, line, act);
    const isFrozen = () => this.swarm.world.isPaused(host);
    const { session, context } = this.#driver;
    this.#reportValues(dockerArgsOf(command), input);
    session.addStoryCommand(host, line);
    const onResult = session.narrator?.onCommand(host, ['docker', ...dockerArgsOf(command)]);
    context.recorder?.docker(host, line, input?.stdin ?? '', input?.env ?? {});
    this.#driver.runUntil(() => false, clientStartupTime);
    try {
      if (isFrozen() && !this.#driver.runUntil(() => !isFrozen(), frozenHostTimeout))
        throw new Rejection(noDaemonMessage);
      const result = act();
      onResult?.(/* hasFailed */ false, Array.isArray(result) ? result : String(result));
      return result;
    } catch (error) {
      if (!(error instanceof Rejection)) throw error;
      onResult?.(/* hasFailed */ true, error.message);
      this.#onStderr(host, error.message);
      if (!hasDaemon(this.swarm, host))
        error.remedy = `The command ran on ${host}, which is down: run it with lab.atLeader() or lab.at(machine).`;
      else if (typeof command === 'string' && hasShellSyntax(command))
        error.remedy =
          'lab.docker has no shell, so it has no pipes, redirections or substitutions: run one command, and process its result in your code.';
      throw error;
    } finally {
      context.recorder?.endDocker();
      this.#driver.checkLimits();
    }
  }

  #reportValues(words: readonly string[], { stdin = '', env = {} }: Input = {}): void {
    const { valueWatcher } = this.#driver.session;
    for (const [name, value] of Object.entries(env))
      valueWatcher?.variable(name, value, /* isFromFile */ true);
    valueWatcher?.command(words);
    valueWatcher?.input(words, stdin);
  }

  /** Wraps a service's listed tasks for the script, so that relying on an outdated state adds a caveat. */
  watchListedTasks(service: string, tasks: readonly TaskView[]): readonly TaskView[] {
    if (this.#isPolling) return tasks;
    if (this.#isReadOnly) noteStaleRead(this.#driver.session, { kind: 'tasks', service, tasks });
    return withWatchedStates(tasks, service, this.#driver.session);
  }

  /** Adds a caveat if the command lists replica counts that include a task which no longer runs. */
  #noteStaleReplicas(command: readonly string[]): void {
    if (this.#isPolling) return;
    const { session } = this.#driver;
    for (const service of servicesWithListedReplicas(command, this.swarm))
      noteStaleRead(session, { kind: 'tasks', service, tasks: session.inspector.running(service) });
  }

  /** Adds a caveat if the command lists a task as running although it no longer runs. */
  #noteStaleStates(command: readonly string[], output: string): void {
    if (this.#isPolling || !/running/i.test(output)) return;
    const { session } = this.#driver;
    const listed = listedStates(command, this.swarm, session.inspector);
    for (const [service, tasks] of listed.tasks)
      noteStaleRead(session, {
        kind: 'tasks',
        service,
        tasks: listed.hasDesiredState ? tasks : tasks.map(asDesired),
      });
  }

  #onStderr(host: string, message: string): void {
    this.#driver.session.addStoryLine('trouble', host, message);
  }

  #readFile(path: string): string {
    const { readFile, recorder } = this.#driver.context;
    if (readFile === undefined) throw new FileError(`open ${path}: no such file or directory`);
    const content = readFile(path);
    recorder?.file(path, content);
    return content;
  }

  /** @throws ScenarioFailure if the command is not read-only */
  #readOnlyCommand<R>(host: string, line: string, act: () => R): R {
    if (this.swarm.world.isPaused(host)) throw new Rejection(noDaemonMessage);
    try {
      return act();
    } catch (error) {
      if (!(error instanceof ReadOnlyViolation)) throw error;
      throw new NotReadOnly(
        `at ${formatTime(this.swarm.world.now)}: a condition must be read-only, and \`${line}\` is not: run it before or after lab.until`,
      );
    }
  }

  #output(
    host: string,
    words: readonly string[],
    { stdin = '', env = {}, interruptAfter, limit }: Input = {},
  ): Output {
    const { world } = this.swarm;
    const interruptAt = interruptAfter === undefined ? undefined : world.now + interruptAfter;
    let stdout = '';
    let stderr = '';
    let both = '';
    this.#driver.session.faults.ownChanges.beforeDocker(words);
    const { commands, subjects, variables } = this.#driver.session;
    const client = docker(words, {
      release: releaseOf(engineVersionOf(this.swarm, host)),
      onDependsOn: (service, others) => subjects.state.dependsOn.set(service, others),
      onWait: commands.onWait,
      onRemark: commands.onRemark,
      endpoint: this.engine(host),
      connect: (address) => connect(this, address),
      now: () => standardEpoch + world.now,
      sleep: (microseconds, until) => sleepUntil(world.now + microseconds, until),
      changes: () => this.swarm.changes,
      stdin: () => stdin,
      readFile: (path) => this.#readFile(path),
      env: variables.watched(new Map(Object.entries(env))),
      cwd: this.#driver.context.cwd ?? scriptFolder,
      onOmission: (omission) => this.#driver.session.notSimulated.addCommand(omission),
      out: (text) => {
        stdout += text;
        both += text;
      },
      err: (text) => {
        stderr += text;
        both += text;
      },
      interrupted: () => interruptAt !== undefined && world.now >= interruptAt,
      config: this.config,
      machine: host,
    });
    const exitCode = this.#drive(
      this.#isReadOnly ? client : commands.run(this.#driver.senderOf(['docker', ...words]), client),
      interruptAt,
      limit,
    );
    noteRead(world, words);
    return { exitCode, stdout, stderr, both };
  }

  /** @param wake virtual time at which the fiber's wait is polled even if no event is due */
  #drive<R>(fiber: Fiber<R>, wake?: number, limit?: number): R {
    if (!this.#isReadOnly) return this.#driver.drive(fiber, wake, limit);
    const { done, value } = fiber.next();
    if (done !== true) throw new ReadOnlyViolation('this takes time');
    return value;
  }
}

/**
 * Treats a task as desired to run. In a listing without the desired state, a task that Swarm has shut down looks like
 * any other.
 */
function asDesired(task: TaskView): TaskView {
  return { ...task, desired: 'running' };
}

function dockerArgsOf(line: string | readonly string[]): readonly string[] {
  if (typeof line !== 'string') {
    list(text)('the arguments of docker', line);
    return line;
  }
  const words = splitCommandLine(line);
  return words[0] === 'docker' ? words.slice(1) : words;
}

function hasShellSyntax(line: string): boolean {
  const unquoted = line.replace(/'[^']*'|"(?:[^"\\]|\\.)*"|\\./g, '');
  return /\||&&|\$\(|;\s|\s2?[<>]/.test(unquoted);
}

/** The command line as the story shows it. */
function textOf(line: string | readonly string[]): string {
  return typeof line === 'string'
    ? `docker ${line.trim().replace(/^docker\s+/, '')}`
    : ['docker', ...line.map(quoted)].join(' ');
}

function trimNewlines(text: string): string {
  return text.replace(/\n+$/, '');
}
