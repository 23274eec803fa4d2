// The docker clients of a scenario: whoever types at a machine runs our docker command against that machine's engine, and the world goes on
// until it has ended. A condition of `lab.until` only looks: what it asks is answered in the same moment, and told to nobody.

import { Refusal, ScenarioFailure } from '../base/failure.ts';
import { drive, type Limits } from '../base/fibers.ts';
import { lineWords, quoted } from '../base/shell-words.ts';
import { formatTime, standardEpoch } from '../base/time.ts';
import { noDaemonMessage, type Swarm } from '../cluster/swarm.ts';
import { defaultAddress } from '../docker/address.ts';
import { type Client, createClient } from '../docker/client.ts';
import { docker } from '../docker/docker.ts';
import { failureText } from '../docker/failure.ts';
import { emptyConfig, FileError } from '../docker/process.ts';
import { registryOf } from '../docker/service/auth.ts';
import { createEngine, createReadOnlyEngine } from '../engine/engine.ts';
import { type Fiber, sleepUntil } from '../engine/fiber.ts';
import type { Endpoint } from '../engine/http.ts';
import { ReadOnlyViolation } from '../engine/node.ts';
import { millisecond, second } from '../model/duration.ts';
import { attempt, ParseFailure } from '../model/failure.ts';
import { connect } from './connect.ts';
import type { Audience } from './listener.ts';

/** What a docker client takes from Enter to its first request: commands of a script follow each other as those of a shell do. */
const clientStart = 50 * millisecond;
/** A frozen machine takes a connection and says nothing. Whoever types there gives up after so long. */
const patience = 21 * second;

export interface Input {
  /** What the command reads from its standard input: the content of a config, a stack file. */
  readonly stdin?: string;
  /** Ctrl-C is pressed after so many microseconds. */
  readonly interruptAfter?: number;
}

/** What a command has printed. */
export interface Output {
  readonly exitCode: number;
  readonly stdout: string;
  readonly stderr: string;
  /** Both, in the order in which they came. */
  readonly both: string;
}

export class DockerClients {
  readonly swarm: Swarm;
  readonly #audience: Audience;
  readonly #limits: Limits;
  readonly #checkLimits: () => void;
  readonly #engines = new Map<string, Endpoint>();
  /** What the client keeps in its user's home, wherever that user is. */
  readonly #config = emptyConfig();
  #looks = false;

  /** @param checkLimits throws when the scenario may go no further */
  constructor(swarm: Swarm, audience: Audience, limits: Limits, checkLimits: () => void) {
    this.swarm = swarm;
    this.#audience = audience;
    this.#limits = limits;
    this.#checkLimits = checkLimits;
  }

  /** The user is logged in where an image comes from. */
  logIn(image: string): void {
    // What is no image comes from nowhere; the command says so.
    const registry = attempt(ParseFailure, () => registryOf(image));
    if (registry !== undefined)
      this.#config.credentials.set(registry, { username: 'operator', password: '' });
  }

  /** Waits for a condition, which may look and do no more. */
  look(wait: () => boolean): boolean {
    const before = this.#looks;
    this.#looks = true;
    try {
      return wait();
    } finally {
      this.#looks = before;
    }
  }

  /**
   * Runs a docker command line, one text or its words.
   * @returns what it prints, without the last line break
   * @throws Refusal with docker's text when it fails
   */
  run(host: string, line: string | readonly string[], input?: Input): string {
    return this.#typed(host, textOf(line), input?.stdin, () => {
      const { exitCode, stdout, stderr } = this.#output(host, wordsOf(line), input);
      const complaint = withoutBreak(stderr);
      if (exitCode !== 0) throw new Refusal(complaint || `docker has ended with exit code ${exitCode}`);
      if (complaint !== '') this.#audience.refused(host, complaint);
      return withoutBreak(stdout);
    });
  }

  /** Runs a command that copies a stream, for all that it prints. @throws Refusal when it is refused before the stream begins */
  print(host: string, line: readonly string[], input?: Input): string {
    return this.#typed(host, textOf(line), undefined, () => {
      const { exitCode, stderr, both } = this.#output(host, wordsOf(line), input);
      const isCut = /^error from daemon in stream: /m.test(stderr);
      if (exitCode === 1 && !isCut) throw new Refusal(withoutBreak(stderr));
      return withoutBreak(both);
    });
  }

  /** Reads from a machine's engine what a command line would print, as data. @throws Refusal with docker's text */
  read<R>(host: string, line: readonly string[], read: (client: Client) => Fiber<R>): R {
    return this.#typed(host, textOf(line), undefined, () => {
      const address = { address: defaultAddress, endpoint: this.engine(host), failure: undefined };
      try {
        return this.#drive(read(createClient(address, undefined)));
      } catch (error) {
        throw new Refusal(failureText(error));
      }
    });
  }

  /** The engine of a machine. */
  engine(host: string): Endpoint {
    if (this.#looks) return createReadOnlyEngine(this.swarm, host, { epoch: () => standardEpoch });
    let engine = this.#engines.get(host);
    if (engine === undefined) {
      engine = createEngine(this.swarm, host, { epoch: () => standardEpoch, lazyEvents: true });
      this.#engines.set(host, engine);
    }
    return engine;
  }
  /** Types a line: the story tells it, and what comes of it when that is a refusal. */
  #typed<R>(host: string, line: string, stdin: string | undefined, act: () => R): R {
    if (this.#looks) return this.#only(host, line, act);
    const isSilent = () => this.swarm.world.isPaused(host);
    this.#audience.typed(host, line, stdin ?? '');
    this.swarm.advance(clientStart);
    try {
      if (isSilent() && !this.swarm.runUntil(() => !isSilent(), patience)) throw new Refusal(noDaemonMessage);
      return act();
    } catch (error) {
      if (error instanceof Refusal) this.#audience.refused(host, error.message);
      throw error;
    } finally {
      this.#checkLimits();
    }
  }

  /** @throws ScenarioFailure for a line that does more than look */
  #only<R>(host: string, line: string, act: () => R): R {
    if (this.swarm.world.isPaused(host)) throw new Refusal(noDaemonMessage);
    try {
      return act();
    } catch (error) {
      if (!(error instanceof ReadOnlyViolation)) throw error;
      throw new ScenarioFailure(
        `at ${formatTime(this.swarm.world.now)}: a condition may only look, and \`${line}\` does more: type it before or after lab.until`,
      );
    }
  }

  #output(host: string, words: readonly string[], { stdin = '', interruptAfter }: Input = {}): Output {
    const { world } = this.swarm;
    const interruptAt = interruptAfter === undefined ? undefined : world.now + interruptAfter;
    let stdout = '';
    let stderr = '';
    let both = '';
    const exitCode = this.#drive(
      docker(words, {
        endpoint: this.engine(host),
        connect: (address) => connect(this, address),
        now: () => standardEpoch + world.now,
        sleep: (microseconds, until) => sleepUntil(world.now + microseconds, until),
        changes: () => this.swarm.changes,
        stdin: () => stdin,
        readFile: (path) => {
          throw new FileError(`open ${path}: no such file or directory`);
        },
        env: new Map(),
        cwd: '/',
        out: (text) => {
          stdout += text;
          both += text;
        },
        err: (text) => {
          stderr += text;
          both += text;
        },
        interrupted: () => interruptAt !== undefined && world.now >= interruptAt,
        config: this.#config,
      }),
      interruptAt,
    );
    return { exitCode, stdout, stderr, both };
  }

  /** @param wake virtual time at which the fiber is to be looked at whatever happens */
  #drive<R>(fiber: Fiber<R>, wake?: number): R {
    if (!this.#looks) return drive(this.swarm, fiber, this.#limits, wake);
    const { done, value } = fiber.next();
    if (done !== true) throw new ReadOnlyViolation('this takes time');
    return value;
  }
}

function wordsOf(line: string | readonly string[]): readonly string[] {
  if (typeof line !== 'string') return line;
  const words = lineWords(line);
  return words[0] === 'docker' ? words.slice(1) : words;
}

/** The line as the story tells it. */
function textOf(line: string | readonly string[]): string {
  return typeof line === 'string'
    ? `docker ${line.trim().replace(/^docker\s+/, '')}`
    : ['docker', ...line.map(quoted)].join(' ');
}

function withoutBreak(text: string): string {
  return text.replace(/\n+$/, '');
}
