// HTTP requests and responses between engines and docker clients, without sockets. serve/ connects them to
// real sockets.

import type { Omission } from '../model/not-simulated.ts';
import type { DeployRace } from './deploy-race.ts';
import type { Fiber } from './fiber.ts';

/** Header names are in lower case. */
export type Headers = ReadonlyMap<string, string>;

export interface Request {
  readonly method: string;
  /** The path and query as sent, still encoded: `/v1.50/services?status=true`. */
  readonly target: string;
  readonly headers: Headers;
  /** Text, in which other bytes than UTF-8 are escaped (`model/encoding/bytes.ts`). */
  readonly body: string;
}

/** A body that arrives in chunks over time, such as followed logs or events. */
export interface Stream {
  /** The next chunk; undefined at the end. */
  readonly next: () => Fiber<Uint8Array | undefined>;
  /** Called when the client disconnects. */
  readonly close: () => void;
  /**
   * Whether it only waits for what others do, so that a server in manual time lets none pass for it. Default:
   * false.
   */
  readonly isPassive?: () => boolean;
  /** The other direction of a hijacked connection (exec and attach). */
  readonly stdin?: Stdin;
}

/** The standard input of a process in a container. Input is dropped once the stream has ended. */
export interface Stdin {
  /** The process has a TTY. The client's side does the echo and the line editing, and writes whole lines. */
  readonly isTty: boolean;
  /** The characters that close the stream when they are typed at the TTY. */
  readonly detachKeys: string;
  readonly write: (text: string) => void;
  /** Ctrl-C or Ctrl-D at the TTY. */
  readonly press: (key: 'interrupt' | 'end') => void;
  /** The client has no more input. */
  readonly close: () => void;
  /** Whether the process has read all input so far, and is blocked until more arrives. */
  readonly isAwaited: () => boolean;
}

export interface Response {
  readonly status: number;
  readonly headers: Headers;
  readonly body: string | Stream;
  /** If the body is a list, the JSON of each item, for a client that polls it. It is no part of the HTTP response. */
  readonly items?: readonly string[];
  /** What the request has asked for and is not simulated. It is no part of the HTTP response. */
  readonly omission?: Omission;
}

/** Names the image of a log that is empty because its program is not simulated. Docker has no such header. */
export const unsimulatedLogHeader = 'swarmlab-unsimulated-log';

/** An engine as its clients see it. */
export interface Endpoint {
  /** @throws ConnectionLost if the engine is down, or goes down before it responds */
  readonly request: (request: Request) => Fiber<Response>;
  /** What the engine's world decides for a `docker stack deploy`. Without it, the services go by name. */
  readonly deployRace?: () => DeployRace;
}

/** The machine is down or went down, so no response will come. A stream's `next` throws it too. */
export class ConnectionLost extends Error {
  override readonly name = 'ConnectionLost';

  constructor() {
    super('the connection to the engine is lost');
  }
}
