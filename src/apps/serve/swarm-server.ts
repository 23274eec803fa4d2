// Serves a session to real Docker clients: it opens the ports, advances virtual time and runs shell lines.
// `startSwarm`, the tests of clients and `swarmlab serve` all use it.

import { once } from 'node:events';
import type { Server } from 'node:http';
import type { Socket } from 'node:net';
import { setImmediate } from 'node:timers/promises';
import { Lab } from '../../lab/api/lab.ts';
import { ScenarioFailure } from '../../lab/base/failure.ts';
import { duration, options, text } from '../../lab/base/validate.ts';
import type { BackgroundJobs } from '../../lab/bash/background-jobs.ts';
import { recordedEngine } from '../../lab/session/plan/request-line.ts';
import { ScenarioRecorder } from '../../lab/session/plan/scenario-recorder.ts';
import type { Session } from '../../lab/session/session.ts';
import { type Fiber, sleepUntil } from '../../simulation/engine/fiber.ts';
import type { Endpoint } from '../../simulation/engine/http.ts';
import { millisecond } from '../../simulation/model/duration.ts';
import { printError } from '../../tools/io/output.ts';
import { readScenarioFile } from '../../tools/io/scenario-files.ts';
import type { EngineAddress, LineOptions, LineResult, ServedSwarm } from '../../tools/run/client.ts';
import { afterFollowUps } from './follow-ups.ts';
import { trustedConnections } from './guard.ts';
import { LabRoutes } from './lab-routes.ts';
import { ManualTime } from './manual-time.ts';
import { Pacer, realWall, type Speed, type WallClock } from './pacer.ts';
import { RequestLog } from './request-log.ts';
import { createEngineServer } from './server.ts';
import { ShellLines } from './shell-lines.ts';
import { StallWatch } from './stall-watch.ts';

export interface ServerOptions {
  /** Virtual seconds per real second. Default: 0, with which time passes only on demand (manual-time.ts). */
  readonly speed?: Speed | undefined;
  /** In manual time, a request does not wait for the leader's follow-up writes. Default: false. */
  readonly backToBack?: boolean | undefined;
  /** What to tell the user of a client that waits while time is manual. */
  readonly stallRemedy?: string;
  /** The wall clock. Default: the real clock. */
  readonly wall?: WallClock;
  /** The address to listen on. Default: loopback. */
  readonly host?: string;
  /** Whether each machine has a port of its own. Default: true. */
  readonly hasMachinePorts?: boolean;
  /** The background jobs of a setup script, which keep running while the swarm is served. */
  readonly jobs?: BackgroundJobs | undefined;
  /** Called after every step of the simulation. What it throws is a failure of the server. */
  readonly onStep?: () => void;
}

const checkLineOptions = options<LineOptions>({ input: text });

export class SwarmServer {
  /** Resolves with what the simulation has thrown. Time has then stopped. */
  readonly failure: Promise<{ readonly error: unknown }>;
  readonly #session: Session;
  readonly #host: string;
  readonly #hasMachinePorts: boolean;
  readonly #shell: ShellLines;
  /** Drives time at speed 0. At other speeds `#pacer` does, and this only skips time for shell lines and sleeps. */
  readonly #manualTime: ManualTime;
  readonly #pacer: Pacer | undefined;
  readonly #awaitsFollowUps: boolean;
  /** Only in manual time. */
  readonly #stalls: StallWatch | undefined;
  readonly #labRoutes: LabRoutes;
  readonly #lab: Lab;
  #isInLabCall = false;
  readonly #log: RequestLog;
  /** By port. */
  readonly #servers = new Map<number, Server>();
  readonly #machinePorts = new Map<string, number>();
  /** The latest call of `openMachinePorts`. */
  #opening: Promise<unknown> = Promise.resolve();
  #onFailure: (failure: { readonly error: unknown }) => void = () => {};
  #isClosed = false;

  constructor(
    session: Session,
    {
      speed = 0,
      backToBack = false,
      stallRemedy = 'Let it pass with swarm.sleep().',
      wall = realWall,
      host = '127.0.0.1',
      hasMachinePorts = true,
      jobs,
      onStep,
    }: ServerOptions = {},
  ) {
    this.#session = session;
    this.#host = host;
    this.#hasMachinePorts = hasMachinePorts;
    this.#shell = new ShellLines(session, jobs);
    this.#log = new RequestLog(session);
    this.#lab = new Lab(session, {
      recorder: new ScenarioRecorder(session, { isActive: () => this.#isInLabCall }),
      readFile: (path) => readScenarioFile(path),
      around: (action, takesTime) => this.#callLab(action, takesTime),
    });
    this.failure = new Promise((resolve) => {
      this.#onFailure = resolve;
    });
    const step = (limit: number): boolean => {
      const isBeforeLimit = this.#shell.step(limit);
      onStep?.();
      return isBeforeLimit;
    };
    const fail = (error: unknown): void => {
      this.#stop(error);
      this.#onFailure({ error });
    };
    this.#manualTime = new ManualTime(session, step, fail, () => this.#shell.isReady);
    this.#pacer = speed === 0 ? undefined : new Pacer(session, speed, wall, step);
    this.#pacer?.run().catch(fail);
    this.#awaitsFollowUps = speed === 0 && !backToBack;
    const onStall = (activity: string): void =>
      printError(
        `swarmlab: a client ${activity}, but time is manual, so the swarm stands still. ${stallRemedy}`,
      );
    this.#stalls = speed === 0 ? new StallWatch(session, wall, onStall) : undefined;
    this.#labRoutes = new LabRoutes(session, this.#pacer ?? this.#manualTime, {
      run: (line, signal) => this.#run(line, {}, signal),
      hosts: () => this.hosts(),
    });
  }

  /** The swarm for a test in this process. */
  get swarm(): ServedSwarm {
    const [session, log] = [this.#session, this.#log];
    return {
      get machines() {
        return session.swarm.machines.map(({ name }) => name);
      },
      get digest() {
        return session.swarm.world.digest;
      },
      get requests() {
        return log.entries;
      },
      lab: this.#lab,
      host: (machine) => dockerHost(this.#addressOf(machine)),
      address: (machine) => this.#addressOf(machine),
      run: (line, given) => this.#run(line, given),
      sleep: (time) => this.#sleep(time),
      now: () => Math.floor(this.#date / millisecond),
    };
  }

  get #date(): number {
    return this.#pacer?.calendar.dateOf(this.#session.swarm.world.now) ?? this.#session.date;
  }

  /**
   * Opens a port.
   * @param port 0 for a free one
   * @param machine the machine of paths without a machine name. Default: the first one
   */
  async listen(port: number, machine?: string): Promise<EngineAddress> {
    const server = createEngineServer(this.#session, this.#pacer ?? this.#manualTime, {
      machine,
      labRoutes: this.#labRoutes,
      engineOf: (name, view) =>
        this.#timed(this.#log.watching(name, recordedEngine(this.#session, name, view))),
    });
    await once(server.listen(port, this.#host), 'listening');
    const address = server.address();
    const opened = typeof address === 'object' && address !== null ? address.port : port;
    this.#servers.set(opened, server);
    return this.#addressAt(opened);
  }

  /** Serves a connection from the namespaces of a confined program, as if it had come to one of the ports. */
  accept(port: number, socket: Socket): void {
    trustedConnections.add(socket);
    // Allow a half-open connection, because an exec continues after the end of its input.
    socket.allowHalfOpen = true;
    if (!this.#servers.get(port)?.emit('connection', socket)) socket.destroy();
  }

  /** Skips virtual time until the fiber has ended. */
  async skip(fiber: Fiber<void>): Promise<void> {
    const running = this.#session.fibers.start(fiber);
    await this.#manualTime.passUntil(() => running.end !== undefined).finally(() => running.cancel());
    this.#pacer?.calendar.mark();
  }

  /** Gives a free port to each machine that has none yet. A machine keeps its port when the world is replaced. */
  async openMachinePorts(): Promise<void> {
    const open = async (): Promise<void> => {
      for (const { name } of this.#session.swarm.machines) {
        if (this.#hasMachinePorts && !this.#isClosed && !this.#machinePorts.has(name))
          this.#machinePorts.set(name, (await this.listen(0, name)).port);
      }
    };
    this.#opening = this.#opening.then(open, open);
    await this.#opening;
  }

  /** The `DOCKER_HOST` of each machine that has a port of its own. */
  async hosts(): Promise<Readonly<Record<string, string>>> {
    await this.openMachinePorts();
    const names = this.#hasMachinePorts ? this.swarm.machines : [];
    return Object.fromEntries(names.map((name) => [name, dockerHost(this.#addressOf(name))]));
  }

  /** Ends the requests, lines, background jobs and sleeps that are pending. The ports stay open. */
  abort(reason: Error): void {
    this.#manualTime.abort(reason);
    this.#shell.stopAll(reason.message);
  }

  /** Stops time and closes the ports. The session stays as it is. */
  async close(): Promise<void> {
    this.#isClosed = true;
    this.#stop(new ScenarioFailure('the swarm is closed'));
    this.#shell.stopAll('the swarm is closed');
    await Promise.allSettled([this.#opening]);
    const closing = [...this.#servers.values()].map((server) => {
      server.close().closeAllConnections();
      return once(server, 'close');
    });
    this.#servers.clear();
    await Promise.all(closing);
    // A stream tells its engine that it has ended only after its socket has closed.
    await setImmediate();
  }

  /** In manual time, wraps an engine so that requests wait for follow-up writes, and a stalled client is reported. */
  #timed(engine: Endpoint): Endpoint {
    const delayed = this.#awaitsFollowUps ? afterFollowUps(this.#session, engine) : engine;
    return this.#stalls?.watching(delayed) ?? delayed;
  }

  #stop(reason: unknown): void {
    this.#stalls?.stop();
    this.#pacer?.stop();
    this.#manualTime.stop(reason);
  }

  async #run(line: string, given: LineOptions = {}, signal?: AbortSignal): Promise<LineResult> {
    text('run: the line', line);
    checkLineOptions('run', given);
    this.#pacer?.meetWallClock();
    this.#stalls?.noteRead(`with \`${line.trim().split('\n')[0]}\``);
    const running = this.#shell.start(line, given.input);
    signal?.addEventListener('abort', running.kill);
    await this.#manualTime.passUntil(running.isOver);
    this.#pacer?.calendar.mark();
    const result = running.result();
    // The line may have added machines.
    await this.openMachinePorts();
    return result;
  }

  #callLab<R>(action: () => R, takesTime: boolean): R {
    if (this.#isClosed) throw new ScenarioFailure('the swarm is closed');
    if (takesTime && !this.#shell.isIdle)
      throw new ScenarioFailure(
        'a shell line or job still runs, and would stand still in this call: use swarm.sleep or swarm.run',
      );
    this.#pacer?.meetWallClock();
    this.#stalls?.noteProgress();
    this.#isInLabCall = true;
    try {
      return action();
    } finally {
      this.#isInLabCall = false;
      // Poll the fibers, because the call may have injected a fault that ends a machine's requests and streams.
      this.#session.fibers.poll();
      this.#pacer?.calendar.mark();
    }
  }

  async #sleep(time: number | string): Promise<void> {
    const length = typeof time === 'number' ? Math.round(time * millisecond) : duration('sleep', time);
    if (!(Number.isSafeInteger(length) && length >= 0))
      throw new ScenarioFailure(`sleep: give 0 or more milliseconds, or a duration like 1m30s, not ${time}`);
    this.#pacer?.meetWallClock();
    this.#stalls?.noteProgress();
    await this.skip(sleepUntil(this.#session.swarm.world.now + length));
    // The lab object may have added machines.
    await this.openMachinePorts();
  }

  #addressOf(machine = this.#session.swarm.machines[0]?.name ?? ''): EngineAddress {
    const port = this.#machinePorts.get(this.#session.machine(machine));
    if (port !== undefined) return this.#addressAt(port);
    throw new ScenarioFailure(
      `${machine} has no port yet: after adding a machine, await swarm.run or swarm.sleep`,
    );
  }

  #addressAt(port: number): EngineAddress {
    const isEveryAddress = this.#host === '0.0.0.0' || this.#host === '::';
    return { protocol: 'http', host: isEveryAddress ? '127.0.0.1' : this.#host, port };
  }
}

/** An address as a value of `DOCKER_HOST`. */
export function dockerHost({ host, port }: EngineAddress): string {
  return `tcp://${host.includes(':') ? `[${host}]` : host}:${port}`;
}
