// Starts a container and follows it to its exit, for `docker run` and `docker start --attach`.

import { attemptFiber, type Fiber } from '../../engine/fiber.ts';
import type { Response, Stream } from '../../engine/http.ts';
import { call, hijack, parseResponse, readBodyText, send } from '../client.ts';
import type { Invocation } from '../command-line/command.ts';
import { CommandFailure, failureText } from '../failure.ts';
import { untilInterrupted } from '../interrupt.ts';
import { logMessage } from '../output/log.ts';
import { copyStreams, resize } from './streams.ts';

export interface StartOptions {
  readonly id: string;
  readonly tty: boolean;
  readonly autoRemove: boolean;
  /** The streams to attach. With none, the command returns as soon as the container has started. */
  readonly stdin: boolean;
  readonly stdout: boolean;
  readonly stderr: boolean;
  /** Ctrl-C is sent to the container as a SIGINT. */
  readonly proxiesSignals: boolean;
  /** Converts an error of the start request. */
  readonly startFailure?: (failure: CommandFailure) => CommandFailure;
}

/** The exit code when the container's own is unknown. */
const unknownStatus = 125;

/** @returns the container's exit code, or 0 if no stream is attached */
export function* startContainer(invocation: Invocation, options: StartOptions): Fiber<number> {
  const { client, flags, host } = invocation;
  const { id, tty, stdin, stdout, stderr } = options;
  const path = `/containers/${id}`;
  let stream: Stream | undefined;
  let exit: Response | undefined;
  let status = 0;

  function* start(): Fiber<void> {
    if (stdin || stdout || stderr) {
      const query = {
        stream: '1',
        stdin: stdin ? '1' : undefined,
        stdout: stdout ? '1' : undefined,
        stderr: stderr ? '1' : undefined,
        detachKeys: flags.text('detach-keys') || undefined,
      };
      stream = yield* hijack(client, `${path}/attach`, query);
    }
    // The wait begins before the start, so that a quick exit is not missed.
    const condition = options.autoRemove ? 'removed' : 'next-exit';
    exit = yield* call(client, { method: 'POST', path: `${path}/wait`, query: { condition } });
    try {
      yield* send(client, { method: 'POST', path: `${path}/start` });
    } catch (error) {
      if (!(error instanceof CommandFailure)) throw error;
      if (options.autoRemove) yield* attemptFiber(CommandFailure, readBodyText(exit));
      throw options.startFailure?.(error) ?? error;
    }
    if (stream !== undefined && tty) yield* resize(client, path, host);
  }

  function* readStatus(): Fiber<void> {
    if (exit !== undefined) status = yield* statusOf(exit, invocation);
  }

  function* sendInterrupt(): Fiber<void> {
    const request = send(client, { method: 'POST', path: `${path}/kill`, query: { signal: 'INT' } });
    yield* attemptFiber(CommandFailure, request);
  }

  try {
    yield* untilInterrupted(start(), host);
    host.onWait?.();
    const proxyInterrupt = options.proxiesSignals ? sendInterrupt : undefined;
    if (stream !== undefined) yield* copyStreams(stream, { tty, stdin, proxyInterrupt }, host, readStatus());
    return status;
  } finally {
    stream?.close();
    if (typeof exit?.body === 'object') exit.body.close();
  }
}

interface WaitResponse {
  readonly StatusCode: number;
  readonly Error?: { readonly Message: string } | null;
}

function* statusOf(exit: Response, { host }: Invocation): Fiber<number> {
  try {
    const { StatusCode, Error: failure } = parseResponse<WaitResponse>(yield* readBodyText(exit));
    if (!failure) return StatusCode;
    logMessage(host, 'error', `Error waiting for container: ${failure.Message}`);
  } catch (error) {
    logMessage(host, 'error', `error waiting for container: ${failureText(error)}`);
  }
  return unknownStatus;
}
