// Two identical worlds, one for the real docker client and one for the built-in client. Virtual time advances
// only while a command runs, so the same command sees the same state, including IDs.
//
// A client that waits for a service polls every 200 ms. The real client sleeps in wall-clock time, so its
// world is advanced by 200 ms on each poll. A client that starts a process has several requests in flight, so
// its world follows the wall clock meanwhile.

import { spawn } from 'node:child_process';
import type { IncomingMessage, Server } from 'node:http';
import { Pacer } from '../../../src/apps/serve/pacer.ts';
import { createEngineServer } from '../../../src/apps/serve/server.ts';
import { lab } from '../../../src/lab/commands/lab.ts';
import { type Beginning, Session } from '../../../src/lab/session/session.ts';
import { dockerHost, type Terminal } from '../../../src/lab/session/terminal.ts';
import { docker } from '../../../src/simulation/docker/docker.ts';
import {
  type DockerConfig,
  type DockerHost,
  emptyConfig,
  FileError,
} from '../../../src/simulation/docker/process.ts';
import type { Fiber } from '../../../src/simulation/engine/fiber.ts';
import type { Endpoint, Response } from '../../../src/simulation/engine/http.ts';
import { type Calendar, calendarFrom } from '../../../src/simulation/engine/view.ts';
import { millisecond, minute, second } from '../../../src/simulation/model/duration.ts';
import { atOnce } from '../../apps/serve/instant-runner.ts';
import { momentsBetween } from './ages.ts';

/** A command's output and exit code. */
export interface Printed {
  readonly stdout: string;
  readonly stderr: string;
  readonly exitCode: number;
}

export interface Comparison {
  readonly theirs: Printed;
  readonly ours: Printed;
  /** What the built-in client makes of the same responses, at each moment at which the real client ran. */
  readonly oursMeanwhile: () => readonly Printed[];
}

/** The polling interval of a client that waits for a service. */
const pollPause = 200 * millisecond;
/** The virtual time limit for one command. */
const commandLimit = 30 * minute;
/** Virtual seconds per real second while the real client starts a process. */
const processSpeed = 20;

export interface Place {
  /** Relative to the folder that commands run in. */
  readonly files: ReadonlyMap<string, string>;
  /** Where the real client finds those files. */
  readonly folder: string;
  /** Where it finds its configuration, empty at first. */
  readonly config: string;
}

/** Both worlds and their shared clock. */
export class Twins {
  readonly #theirs: Session;
  readonly #ours: Session;
  readonly #server: Server;
  readonly #place: Place;
  readonly #docker: string;
  readonly #config: DockerConfig = emptyConfig();
  /** The real client is between two polls of a service. */
  #machine = '';
  #pacer: Pacer | undefined;
  #polling: 'no' | 'tasks' | 'again' = 'no';

  /** @param docker the path of the real client */
  constructor(beginning: Beginning, place: Place, docker: string) {
    this.#theirs = new Session(beginning);
    this.#ours = new Session(beginning);
    this.#place = place;
    this.#docker = docker;
    const instant = atOnce(this.#theirs);
    this.#server = createEngineServer(this.#theirs, {
      start: (fiber, onEnd) => (this.#pacer ?? instant).start(fiber, onEnd),
    });
    this.#server.prependListener('request', ({ method = '', url = '' }: IncomingMessage) => {
      this.#noteRequest(method, url);
    });
  }

  async open(): Promise<void> {
    await new Promise<void>((resolve) => {
      this.#server.listen(0, '127.0.0.1', resolve);
    });
  }

  close(): void {
    this.#server.closeAllConnections();
    this.#server.close();
  }

  /**
   * Runs a `lab` command in both worlds.
   * @throws Error if it fails
   */
  lab(words: readonly string[]): void {
    for (const session of [this.#theirs, this.#ours]) {
      let said = '';
      const terminal = this.#terminal((text) => {
        said += text;
      });
      const code = finish(session, lab(words, session, terminal));
      if (code !== 0) throw new Error(`lab ${words.join(' ')}: ${said}`);
    }
    this.#meet();
  }

  /**
   * Runs a docker command in both worlds.
   * @param options its standard input, and the machine whose engine it uses
   */
  async compare(
    args: readonly string[],
    { stdin = '', machine = '' }: { readonly stdin?: string; readonly machine?: string } = {},
  ): Promise<Comparison> {
    this.#meet();
    this.#theirs.view = { ...this.#theirs.view, calendar: presentAtFirstUse(this.#theirs) };
    this.#ours.view = this.#theirs.view;
    this.#polling = 'no';
    this.#machine = machine;
    const start = Date.now() * millisecond;
    const theirs = await (startsProcess(args) ? this.#runPaced(args, stdin) : this.#runTheirs(args, stdin));
    const moments = momentsBetween(start, (Date.now() + 1) * millisecond);
    const responses = new Map<string, Response>();
    const ours = this.#runOurs(args, stdin, (host) => ({
      connect: (address) => {
        const engine = host.connect(address);
        return engine && recording(engine, responses);
      },
    }));
    this.#meet();
    const oursAt = (date: number) =>
      this.#runOurs(args, stdin, () => ({ connect: () => replaying(responses), now: () => date }));
    return { theirs, ours, oursMeanwhile: () => moments.map(oursAt) };
  }

  /**
   * Returns the service specs of each world, whose IDs differ if objects were created in a different order.
   * Then both worlds continue from the state of the real client's.
   */
  reunite(): { readonly theirs: string; readonly ours: string } {
    const [theirs, ours] = [servicesOf(this.#theirs), servicesOf(this.#ours)];
    const saved = this.#theirs.save();
    // Reload both, so that both engines lose the state that is not part of the world, such as their events.
    for (const session of [this.#theirs, this.#ours]) session.load(saved);
    return { theirs, ours };
  }

  /** Brings both worlds to the same virtual time. */
  #meet(): void {
    const latest = Math.max(this.#theirs.swarm.world.now, this.#ours.swarm.world.now);
    const next = (Math.floor(latest / second) + 1) * second;
    for (const { fibers } of [this.#theirs, this.#ours]) while (fibers.step(next)) {}
  }

  #runOurs(
    args: readonly string[],
    stdin: string,
    changesOf: (host: DockerHost) => Partial<DockerHost>,
  ): Printed {
    let stdout = '';
    let stderr = '';
    const terminal: Terminal = {
      ...this.#terminal((text) => {
        stdout += text;
      }),
      err: (text) => {
        stderr += text;
      },
      stdin: () => stdin,
      env: new Map([
        ['HOME', this.#place.config],
        ['DOCKER_HOST', this.#address],
      ]),
    };
    const host = { ...dockerHost(this.#ours, terminal), config: this.#config };
    return { exitCode: finish(this.#ours, docker(args, { ...host, ...changesOf(host) })), stdout, stderr };
  }

  #terminal(out: (text: string) => void): Terminal {
    return {
      out,
      err: out,
      stdin: () => '',
      readFile: (path) => {
        const { files, folder } = this.#place;
        const text = files.get(path.replace(`${folder}/`, '').replace(/^\.\//, ''));
        if (text === undefined) throw new FileError(`open ${path}: no such file or directory`);
        return text;
      },
      writeFile: () => {},
      env: new Map(),
      cwd: this.#place.folder,
      interrupted: () => false,
    };
  }

  get #address(): string {
    const address = this.#server.address();
    const port = typeof address === 'object' && address !== null ? address.port : 0;
    return `tcp://127.0.0.1:${port}${this.#machine === '' ? '' : `/${this.#machine}`}`;
  }

  async #runPaced(args: readonly string[], stdin: string): Promise<Printed> {
    const pacer = new Pacer(this.#theirs, processSpeed);
    this.#pacer = pacer;
    try {
      return await Promise.race([this.#runTheirs(args, stdin), pacer.run()]);
    } finally {
      pacer.stop();
      this.#pacer = undefined;
    }
  }

  #runTheirs(args: readonly string[], stdin: string): Promise<Printed> {
    return new Promise((resolve, reject) => {
      const child = spawn(this.#docker, args, {
        cwd: this.#place.folder,
        env: { PATH: process.env.PATH, HOME: this.#place.config, DOCKER_HOST: this.#address, TZ: 'UTC' },
      });
      let stdout = '';
      let stderr = '';
      child.stdout.on('data', (piece: Buffer) => {
        stdout += piece.toString('utf8');
      });
      child.stderr.on('data', (piece: Buffer) => {
        stderr += piece.toString('utf8');
      });
      child.on('error', reject);
      child.on('close', (code, signal) => {
        resolve({ stdout, stderr, exitCode: code ?? (signal === 'SIGINT' ? 130 : 1) });
      });
      child.stdin.on('error', () => {});
      child.stdin.end(stdin);
    });
  }

  /** Called before each request of the real client is handled. */
  #noteRequest(method: string, target: string): void {
    if (method === 'HEAD') this.#polling = 'no';
    else if (/\/tasks\?.*_up-to-date/.test(target)) this.#polling = 'tasks';
    else if (this.#polling === 'tasks' && /\/nodes$/.test(target)) this.#polling = 'again';
    else if (this.#polling === 'again' && /\/services\/[^/]+\?insertDefaults=false$/.test(target)) {
      this.#polling = 'no';
      const { fibers, swarm } = this.#theirs;
      const next = swarm.world.now + pollPause;
      while (fibers.step(next)) {}
    } else this.#polling = 'no';
  }
}

/** Keeps the last response to each request. */
function recording(engine: Endpoint, responses: Map<string, Response>): Endpoint {
  return {
    *request(request) {
      const response = yield* engine.request(request);
      responses.set(`${request.method} ${request.target}`, response);
      return response;
    },
  };
}

/** Answers without an engine, so both worlds stay equal. */
function replaying(responses: ReadonlyMap<string, Response>): Endpoint {
  return {
    *request({ method, target }) {
      yield* [];
      const response = responses.get(`${method} ${target}`);
      if (response === undefined) throw new Error(`with another clock, the client asks for ${target}`);
      return response;
    },
  };
}

function startsProcess([first, second]: readonly string[]): boolean {
  return ['run', 'start', 'exec'].includes((first === 'container' ? second : first) ?? '');
}

/** Spec fields that the real client fills in Go map order. */
const unordered: ReadonlySet<string> = new Set(['env', 'secrets', 'configs', 'ports']);

function byText(a: string, b: string): number {
  return a < b ? -1 : 1;
}

/** The specs of all services by name, with IDs replaced by names. */
function servicesOf({ swarm }: Session): string {
  const state = swarm.state();
  if (state === undefined) return '';
  const networks = new Map(state.list('network').map(({ id, spec }) => [id, spec.name]));
  const named = (key: string, value: unknown): unknown => {
    // File references have names as well as IDs.
    if (key === 'id') return '';
    if (unordered.has(key) && Array.isArray(value))
      return value.map((each) => JSON.stringify(each, named)).sort(byText);
    return key === 'target' && typeof value === 'string' ? (networks.get(value) ?? value) : value;
  };
  const specs = state.list('service').map(({ spec }) => spec);
  return [...specs]
    .sort((a, b) => byText(a.name, b.name))
    .map((spec) => JSON.stringify(spec, named))
    .join('\n');
}

/** Runs a fiber to its end. */
function finish<R>(session: Session, fiber: Fiber<R>): R {
  const task = session.fibers.start(fiber);
  const limit = session.swarm.world.now + commandLimit;
  while (task.end === undefined) {
    if (!session.fibers.step(limit)) throw new Error('the command timed out');
  }
  if ('error' in task.end) throw task.end.error;
  return task.end.result;
}

/** The real client compares the engine's dates with the system clock, however slowly it starts. */
function presentAtFirstUse(session: Session): Calendar {
  let calendar: Calendar | undefined;
  const fixed = (): Calendar => {
    calendar ??= calendarFrom(Date.now() * 1_000 - session.swarm.world.now);
    return calendar;
  };
  return { dateOf: (time) => fixed().dateOf(time), timeOf: (date) => fixed().timeOf(date) };
}
