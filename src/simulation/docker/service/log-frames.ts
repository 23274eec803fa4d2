// Demultiplexes a log stream into frames: one line each, tagged stdout or stderr (R-D7).

import type { Fiber } from '../../engine/fiber.ts';
import type { Response } from '../../engine/http.ts';
import { concat, textOfBytes } from '../../model/encoding/bytes.ts';
import { readChunk } from '../client.ts';
import { CommandFailure } from '../failure.ts';
import type { DockerHost } from '../process.ts';

export interface Frame {
  readonly stream: 'stdout' | 'stderr';
  readonly text: string;
}

/** Returns the next chunk of a body, or undefined at its end. */
export type ChunkReader = () => Fiber<Uint8Array | undefined>;

const headerLength = 8;
const systemError = 3;

/**
 * Creates a frame reader. An incomplete last frame is dropped. The reader throws CommandFailure for an error
 * frame from the engine and for an invalid header.
 */
export function readFrames(nextBytes: ChunkReader): () => Fiber<Frame | undefined> {
  let bytes: Uint8Array = new Uint8Array();
  return function* () {
    while (frameLength(bytes) > bytes.length) {
      const chunk = yield* nextBytes();
      if (chunk === undefined) return undefined;
      bytes = concat([bytes, chunk]);
    }
    const length = frameLength(bytes);
    const frame = readFrame(bytes.subarray(0, length));
    bytes = bytes.subarray(length);
    return frame;
  };
}

/** Prints the logs of a TTY container, which are a single stream without frames. */
export function* copyChunks(nextPiece: ChunkReader, host: DockerHost): Fiber<void> {
  const decoder = new TextDecoder();
  for (let chunk = yield* nextPiece(); chunk !== undefined; chunk = yield* nextPiece()) {
    host.out(decoder.decode(chunk, { stream: true }));
  }
}

/** Prints each frame unchanged to stdout or stderr. */
export function* copyFrames(nextPiece: ChunkReader, host: DockerHost): Fiber<void> {
  const nextFrame = readFrames(nextPiece);
  for (let frame = yield* nextFrame(); frame !== undefined; frame = yield* nextFrame()) {
    if (frame.stream === 'stdout') host.out(frame.text);
    else host.err(frame.text);
  }
}

/**
 * Passes the chunks of a response body to `consume`, and then closes the body.
 * @throws CommandFailure if the body is not streamed
 */
export function* withChunks(
  { body }: Response,
  consume: (nextPiece: ChunkReader) => Fiber<void>,
): Fiber<void> {
  if (typeof body === 'string') throw new CommandFailure('unexpected EOF');
  try {
    yield* consume(() => readChunk(body));
  } finally {
    body.close();
  }
}

/** Infinity until the header is complete. */
function frameLength(bytes: Uint8Array): number {
  if (bytes.length < headerLength) return Number.POSITIVE_INFINITY;
  return headerLength + bytes.subarray(4, headerLength).reduce((length, byte) => length * 256 + byte, 0);
}

function readFrame(bytes: Uint8Array): Frame {
  const kind = bytes[0] ?? 0;
  const text = textOfBytes(bytes.subarray(headerLength));
  if (kind === systemError) throw new CommandFailure(`error from daemon in stream: ${text}`);
  if (kind > systemError) throw new CommandFailure(`Unrecognized input header: ${kind}`);
  return { stream: kind === 2 ? 'stderr' : 'stdout', text };
}
