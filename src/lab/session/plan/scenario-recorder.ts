// Records a scenario as replayable plan lines: its docker commands, and its changes to machines, links and images.

import type { SwarmTypes } from '../../../simulation/cluster/types.ts';
import { isFault, isReverse } from '../../../simulation/faults/records.ts';
import type { SimEvent } from '../../../simulation/sim/event.ts';
import type { Fault } from '../../../simulation/sim/fault.ts';
import type { Watcher, World } from '../../../simulation/sim/world.ts';
import { ScenarioFailure } from '../../base/failure.ts';
import { quoted } from '../../base/shell-words.ts';
import type { ImageScript } from '../../setup/image.ts';
import { type ProgramScript, programLine } from '../../setup/program.ts';
import type { Session } from '../session.ts';
import { isLogin, isMutation } from './changes.ts';
import type { CommandHistory } from './command-history.ts';
import { linesThatWrite, quotedForTerminal, withInput } from './input.ts';
import { lineOfFault, lineOfImage } from './lab-lines.ts';

interface PendingCommand {
  readonly at: number;
  readonly host: string;
  readonly line: string;
  /** The files that the command has read, by path. */
  readonly files: Map<string, string>;
  /** Edits the command's recorded line. Set once the command is recorded. */
  edit?: ReturnType<CommandHistory['editorOfLast']> | undefined;
}

export interface RecorderOptions {
  /** False while changes to the world are not the scenario's own. */
  readonly isActive: () => boolean;
  /** Whether to record the waits for convergence too. Default: false. */
  readonly recordsWaits?: boolean | undefined;
}

export class ScenarioRecorder implements Watcher<SwarmTypes> {
  readonly #session: Session;
  readonly #options: RecorderOptions;
  /** The latest docker command. It is recorded only once it changes something. */
  #pending: PendingCommand | undefined;
  #isInCommand = false;
  #isRegistryDown = false;
  #previous: Fault | undefined;

  constructor(session: Session, options: RecorderOptions) {
    this.#session = session;
    this.#options = options;
    const watch = (): void => {
      this.#pending = undefined;
      this.#isRegistryDown = session.swarm.isRegistryDown;
      session.swarm.watch(this);
    };
    watch();
    session.onWorldReplaced(watch);
  }

  get #world(): World<SwarmTypes> {
    return this.#session.swarm.world;
  }

  docker(host: string, command: string, stdin: string, env: Readonly<Record<string, string>>): void {
    const variables = Object.entries(env).map(([name, value]) => `${name}=${quotedForTerminal(value)} `);
    const whole = variables.join('') + command;
    const line = stdin === '' ? whole : withInput(whole, stdin);
    this.#pending = { at: this.#world.now, host, line, files: new Map() };
    if (isLogin(command)) this.#session.history?.add(this.#world.now, host, line);
  }

  /** Records the login that `withRegistryAuth` implies. It takes no time, so a replay runs it in the background. */
  implicitLogin(host: string, registry: string): void {
    const line = `docker login -u operator -p x ${quoted(registry)} >/dev/null 2>&1 &`;
    this.#session.history?.add(this.#world.now, host, line);
  }

  /** Notes that the latest docker command has read a file, which the plan has to write first. */
  file(path: string, text: string): void {
    this.#pending?.files.set(path, text);
  }

  /** Call it when the latest docker command has ended. It adds the lines that write the command's files. */
  endDocker(): void {
    const pending = this.#pending;
    if (pending?.edit === undefined || pending.files.size === 0) return;
    const writes = [...pending.files].flatMap(([path, text]) => linesThatWrite(path, text));
    pending.edit((line) => [...writes, line].join('\n'));
  }

  /**
   * Runs an action, and records it as the `lab` command with these arguments instead of recording its effects. An
   * action that is rejected with a ScenarioFailure is not recorded.
   */
  command<R>(words: readonly string[], action: () => R): R {
    const { now } = this.#world;
    this.#isInCommand = true;
    let isRefused = false;
    try {
      return action();
    } catch (error) {
      // Record the action after any other error, because it may have caused the error that ends the run.
      isRefused = error instanceof ScenarioFailure;
      throw error;
    } finally {
      this.#isInCommand = false;
      if (!isRefused) this.#lab(['lab', ...words.map(quoted)].join(' '), now);
    }
  }

  image(name: string, script: ImageScript, on: string | undefined): void {
    this.#lab(lineOfImage(name, script, on));
  }

  program(service: string, script: ProgramScript): void {
    this.#lab(programLine(service, script));
  }

  converged(service: string | undefined, limit: string): void {
    if (this.#options.recordsWaits !== true) return;
    this.#lab(`lab wait converged${service === undefined ? '' : ` ${quoted(service)}`} --timeout ${limit}`);
  }

  event({ kind, to, body }: SimEvent<SwarmTypes>): void {
    if (kind === 'message' || kind === 'timer') return;
    if (this.#isInCommand || this.#session.faults.isActing || !this.#options.isActive()) return;
    if (kind === 'command') this.#command(to, body);
    if (kind !== 'fault') return;
    if (body.kind === 'configure') this.#configured(body.config);
    else if (body.kind === 'address')
      this.#lab(`lab change-address ${body.host} ${body.address ?? this.#world.addresses.first(body.host)}`);
    else if (isFault(body) && isReverse(body, this.#previous)) this.#previous = undefined;
    else {
      this.#previous = isFault(body) ? body : undefined;
      this.#lab(lineOfFault(body, (host) => this.#world.configOf(host).role !== 'client'));
    }
  }

  #command(host: string, body: SwarmTypes['body']): void {
    if (body.kind === 'node.write' && body.value !== undefined) {
      this.#lab(['lab volume', host, ...[body.volume, body.key, body.value].map(quoted)].join(' '));
    } else if (this.#pending !== undefined && this.#pending.edit === undefined && isMutation(body)) {
      const { at, host: where, line } = this.#pending;
      const { history } = this.#session;
      history?.add(at, where, line);
      this.#pending.edit = history?.editorOfLast();
    }
  }

  #configured(config: SwarmTypes['config']): void {
    if (config.role !== 'registry' || config.state.down === this.#isRegistryDown) return;
    this.#isRegistryDown = config.state.down;
    this.#lab(`lab registry ${config.state.down ? 'down' : 'up'}`);
  }

  #lab(line: string | undefined, at = this.#world.now): void {
    if (line === undefined) return;
    const first = this.#world.hostNames().find((name) => this.#world.configOf(name).role === 'node') ?? '';
    this.#session.history?.add(at, first, line);
  }
}
