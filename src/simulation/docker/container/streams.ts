// Connects the client's standard streams to a process in a container, and handles Ctrl-C meanwhile.

import { attemptFiber, type Fiber } from '../../engine/fiber.ts';
import { ConnectionLost, type Stdin, type Stream } from '../../engine/http.ts';
import { type ApiClient, send } from '../client.ts';
import { withBackground } from '../concurrent.ts';
import { CommandFailure } from '../failure.ts';
import { Interrupted, untilInterrupted } from '../interrupt.ts';
import type { DockerHost } from '../process.ts';
import { copyChunks, copyFrames } from '../service/log-frames.ts';

export interface StreamOptions {
  readonly tty: boolean;
  /** Standard input is passed to the process. */
  readonly stdin: boolean;
  /** Sends the process a SIGINT. If absent, Ctrl-C ends the client and leaves the process running. */
  readonly proxyInterrupt?: (() => Fiber<void>) | undefined;
}

/** How many characters a pipe may send ahead of the process that reads them. */
const windowSize = 65_536;
/** The client gives up on a process that ignores this many Ctrl-C in a row. */
const maxInterrupts = 3;

/** @throws CommandFailure if a TTY is to read from something that is not a terminal */
export function checkTty({ tty, stdin }: StreamOptions, { input }: DockerHost): void {
  if (tty && stdin && input?.isTerminal !== true) throw new CommandFailure('the input device is not a TTY');
}

/** Height and width; zeros if stdout is not a terminal. */
export function consoleSize({ rows, columns }: DockerHost): readonly [number, number] {
  return [rows?.() ?? 0, columns?.() ?? 0];
}

/** Sends the size of the terminal, if there is one. @param path of the container or the exec */
export function* resize(client: ApiClient, path: string, host: DockerHost): Fiber<void> {
  const [height, width] = consoleSize(host);
  if (height === 0 && width === 0) return;
  const query = { h: String(height), w: String(width) };
  // The process may have exited already.
  yield* attemptFiber(CommandFailure, send(client, { method: 'POST', path: `${path}/resize`, query }));
}

/**
 * Copies input and output until the output ends, then runs `finish`.
 * @throws Interrupted for a Ctrl-C that cannot be passed on
 */
export function* copyStreams(
  stream: Stream,
  options: StreamOptions,
  host: DockerHost,
  finish: Fiber<void>,
): Fiber<void> {
  const stdin = options.stdin ? stream.stdin : undefined;
  // A lost connection is just the end of the output. The next request reports it.
  const nextChunk = () => attemptFiber(ConnectionLost, stream.next());
  function* copy(): Fiber<void> {
    const output = options.tty ? copyChunks(nextChunk, host) : copyFrames(nextChunk, host);
    yield* stdin === undefined ? output : withBackground(output, copyInput(stdin, host));
    yield* finish;
  }
  yield* withBackground(copy(), forwardInterrupts(stdin, options, host));
}

function* copyInput(stdin: Stdin, host: DockerHost): Fiber<void> {
  const { input } = host;
  if (input === undefined) stdin.write(host.stdin());
  let sent = 0;
  while (input !== undefined) {
    // Virtual time may be paused at a prompt of the shell, so a line is read only when the process needs one.
    if (input.isTerminal || sent >= windowSize) {
      yield* waitUntil(() => stdin.isAwaited() && !host.interrupted());
      sent = 0;
    }
    const text = yield* input.read();
    if (text === undefined) continue;
    if (text !== '') stdin.write(text);
    else if (stdin.isTty && input.isTerminal) stdin.press('end');
    else break;
    sent += text.length;
  }
  stdin.close();
}

function* forwardInterrupts(
  stdin: Stdin | undefined,
  { proxyInterrupt }: StreamOptions,
  host: DockerHost,
): Fiber<void> {
  const tty = stdin?.isTty ? stdin : undefined;
  for (let count = 1; ; count++) {
    yield* waitUntil(host.interrupted);
    if (tty === undefined && proxyInterrupt === undefined) throw new Interrupted();
    host.clearInterrupt?.();
    // Docker never gives up on a TTY, but our terminals have no detach keys and could not be left otherwise.
    if (count === maxInterrupts)
      throw new CommandFailure(`\ngot ${maxInterrupts} SIGTERM/SIGINTs, forcefully exiting`);
    if (tty !== undefined) tty.press('interrupt');
    else if (proxyInterrupt !== undefined) yield* untilInterrupted(proxyInterrupt(), host);
    if (host.interrupted()) throw new Interrupted();
    // The count starts again once the process has responded by reading.
    yield* waitUntil(() => host.interrupted() || tty?.isAwaited() === true);
    if (!host.interrupted()) count = 0;
  }
}

function* waitUntil(until: () => boolean): Fiber<void> {
  yield { until, deadline: Number.POSITIVE_INFINITY };
}
