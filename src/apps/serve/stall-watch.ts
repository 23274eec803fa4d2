// Notices a client that waits in real time for a swarm whose time is manual. It only reads, so it cannot change a run.

import type { Session } from '../../lab/session/session.ts';
import type { Endpoint, Request, Stream } from '../../simulation/engine/http.ts';
import { second } from '../../simulation/model/duration.ts';
import type { WallClock } from './pacer.ts';

/** How long a client must have waited, in wall-clock milliseconds. */
const shortestWait = 3_000;
/** Requests take a little virtual time. Less than this is no progress. */
const shortestProgress = second;
/** How often the same path must have been read. */
const fewestPolls = 3;

export class StallWatch {
  readonly #session: Session;
  readonly #wall: WallClock;
  /** Undefined once it has been called, or the watch has ended. */
  #onStall: ((activity: string) => void) | undefined;
  /** The virtual time of the last progress. */
  #progressAt = 0;
  /** What has been read since then: how often, and at what wall-clock time first. */
  readonly #reads = new Map<string, { count: number; readonly since: number }>();
  /** The open streams that take no input, with their requests. */
  readonly #streams = new Map<Stream, string>();
  #cancelTimer = (): void => {};

  /** @param onStall called at most once, with what the client does, such as `polls GET /tasks` */
  constructor(session: Session, wall: WallClock, onStall: (activity: string) => void) {
    this.#session = session;
    this.#wall = wall;
    this.#onStall = onStall;
  }

  /** Wraps an engine so that its requests are watched. */
  watching(engine: Endpoint): Endpoint {
    const noteRequest = (request: Request): string => this.#noteRequest(request);
    const watch = (stream: Stream, name: string): Stream => this.#watch(stream, name);
    return {
      *request(request) {
        const name = noteRequest(request);
        const response = yield* engine.request(request);
        const { body } = response;
        return typeof body === 'string' || body.stdin !== undefined
          ? response
          : { ...response, body: watch(body, name) };
      },
    };
  }

  /** Notes a request or a line that only reads, as far as is known. */
  noteRead(name: string): void {
    if (this.#hasProgressed) this.noteProgress();
    const now = this.#wall.now();
    const read = this.#reads.get(name) ?? { count: 0, since: now };
    this.#reads.set(name, read);
    read.count += 1;
    if (read.count >= fewestPolls && now - read.since >= shortestWait) this.#report(`polls ${name}`);
    this.#restartTimer();
  }

  /** Notes that the client has changed something, or has let time pass. */
  noteProgress(): void {
    this.#progressAt = this.#session.swarm.world.now;
    this.#reads.clear();
    this.#restartTimer();
  }

  stop(): void {
    this.#onStall = undefined;
    this.#cancelTimer();
  }

  /** Time goes back when a world is loaded. */
  get #hasProgressed(): boolean {
    return Math.abs(this.#session.swarm.world.now - this.#progressAt) >= shortestProgress;
  }

  #noteRequest({ method, target }: Request): string {
    const name = `${method} ${target.split('?')[0]}`;
    if (method === 'GET' || method === 'HEAD') this.noteRead(name);
    else this.noteProgress();
    return name;
  }

  #watch(stream: Stream, name: string): Stream {
    this.#streams.set(stream, name);
    this.#restartTimer();
    return {
      next: () => stream.next(),
      isPassive: () => stream.isPassive?.() === true,
      close: () => {
        this.#streams.delete(stream);
        stream.close();
      },
    };
  }

  #restartTimer(): void {
    this.#cancelTimer();
    if (this.#onStall === undefined || this.#streams.size === 0) return;
    this.#cancelTimer = this.#wall.schedule(() => {
      const name = [...this.#streams].find(([stream]) => stream.isPassive?.())?.[1];
      if (this.#hasProgressed) this.noteProgress();
      else if (name !== undefined) this.#report(`waits for more of ${name}`);
    }, shortestWait);
  }

  #report(activity: string): void {
    const onStall = this.#onStall;
    this.stop();
    onStall?.(activity);
  }
}
