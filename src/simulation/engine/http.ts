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
  /** The body as text. Bytes that are not valid UTF-8 are escaped (`model/encoding/bytes.ts`). */
  readonly body: string;
}

/** A body that arrives in chunks over time, such as followed logs or events. */
export interface Stream {
  /** The next chunk; undefined at the end. */
  readonly next: () => Fiber<Uint8Array | undefined>;
  /** Called when the client disconnects. */
  readonly close: () => void;
  /**
   * Whether the stream only waits for the actions of others, as a followed log does. A server that advances virtual
   * time on demand (apps/serve/manual-time.ts) does not advance it for a passive stream. Default: false.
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
  /** For a list, the JSON of each item, so that a polling client parses only changed items. Not sent over HTTP. */
  readonly items?: readonly string[];
  /** The feature that the request needs and swarmlab does not simulate, if any. Not sent over HTTP. */
  readonly omission?: Omission;
}

/** A header that Docker lacks. It names the image if a log is empty only because its program is not simulated. */
export const unsimulatedLogHeader = 'swarmlab-unsimulated-log';

/** An engine as its clients see it. */
export interface Endpoint {
  /** @throws ConnectionLost if the engine is down, or goes down before it responds */
  readonly request: (request: Request) => Fiber<Response>;
  /** Decides the order of the services in a `docker stack deploy`. If absent, they are deployed in name order. */
  readonly deployRace?: () => DeployRace;
}

/** The machine is down or went down, so no response will come. A stream's `next` throws it too. */
export class ConnectionLost extends Error {
  override readonly name = 'ConnectionLost';

  constructor() {
    super('the connection to the engine is lost');
  }
}
