// Serves requests with `Upgrade: tcp`, whose connection becomes a two-way stream: exec and attach.

import { type IncomingMessage, STATUS_CODES } from 'node:http';
import { type Duplex, PassThrough, type Writable } from 'node:stream';
import { clearInterval, clearTimeout, setInterval, setTimeout } from 'node:timers';
import { frame } from '../../simulation/engine/encoding/frames.ts';
import type { Fiber } from '../../simulation/engine/fiber.ts';
import type { Response, Stdin } from '../../simulation/engine/http.ts';
import { LineDiscipline } from './line-discipline.ts';
import { writeOrCutOff } from './output.ts';
import type { FiberRunner } from './pacer.ts';

/** How many characters a client may send ahead of the process that reads them. */
const windowSize = 65_536;
/**
 * Wall-clock milliseconds between the response's head and its first output, as while a real engine starts a process.
 * docker-py loses output that arrives before it has parsed the head.
 */
const outputDelay = 50;
/**
 * The size of Python's read buffer, up to Python 3.13. For Python clients, the head is padded to fill that buffer, so
 * that no output is read with it. `outputDelay` alone is not enough on a busy computer.
 */
const pythonBufferSize = 8_192;
/** Wall-clock milliseconds between the checks of whether a client is still there. */
const probeInterval = 1_000;

/** The request line and headers again, without `Upgrade`, so that it can be parsed as an ordinary request. */
export function withoutUpgrade({ method, url, httpVersion, rawHeaders }: IncomingMessage): Buffer {
  const headers = rawHeaders.flatMap((name, i) =>
    i % 2 === 1 || name.toLowerCase() === 'upgrade' ? [] : [`${name}: ${rawHeaders[i + 1]}\r\n`],
  );
  return Buffer.from(`${method} ${url} HTTP/${httpVersion}\r\n${headers.join('')}\r\n`, 'latin1');
}

/** Reads a request body that Node.js has left on an upgraded socket. What follows it stays unread. */
export function readUpgradeBody(socket: Duplex, length: number, onBody: (body: string) => void): void {
  if (length === 0) {
    onBody('');
    return;
  }
  const onReadable = (): void => {
    const body: unknown = socket.read(length);
    if (!(body instanceof Buffer)) return;
    socket.off('readable', onReadable).off('end', onEnd);
    onBody(body.toString('utf8'));
  };
  const onEnd = (): void => void socket.destroy();
  socket.on('readable', onReadable).on('end', onEnd);
}

/** Creates the stream for the response's body. `respond` pipes it to the socket, whose closing destroys it. */
export function createOutput(socket: Duplex): Duplex {
  const output = new PassThrough();
  socket.on('close', () => output.destroy());
  output.on('close', () => {
    if (!output.readableEnded) socket.destroy();
  });
  return output;
}

/** Writes the head of a response, and connects the socket to `output` and to the process's input. */
export function respond(
  request: IncomingMessage,
  socket: Duplex,
  output: Duplex,
  response: Response,
  clockwork: FiberRunner,
): void {
  socket.write(headOf(response, request.headers['user-agent'] ?? ''));
  const { body } = response;
  if (typeof body === 'string') socket.resume();
  else if (body.stdin !== undefined) forwardInput(socket, output, body.stdin, clockwork);
  // Without input to forward, a client that ends its side has left, as on a connection that is not upgraded.
  else if (socket.readableEnded) socket.destroy();
  else socket.resume().on('end', () => socket.destroy());
  const delay = setTimeout(() => output.pipe(socket), response.status === 101 ? outputDelay : 0);
  const isFramed = response.headers.get('content-type')?.endsWith('multiplexed-stream') === true;
  const probes = setInterval(() => probe(socket, output, isFramed), probeInterval).unref();
  request.socket.setKeepAlive(true, probeInterval);
  socket.on('close', () => {
    clearTimeout(delay);
    clearInterval(probes);
  });
}

/**
 * Writes an empty chunk to detect a client that is gone, which otherwise looks as if it had only ended its input.
 * Writing an empty frame fails at once. A stream without frames allows no extra byte, so there the write fails only
 * after TCP's keep-alive has failed.
 */
function probe(socket: Duplex, output: Writable, isFramed: boolean): void {
  const isUnheard = socket.readableEnded || socket.isPaused();
  if (!isUnheard || !output.writable || socket.writableLength > 0) return;
  if (isFramed) output.write(frame('stdout', ''));
  else socket.write('');
}

function headOf({ status, headers }: Response, userAgent: string): string {
  const reason = status === 101 ? 'UPGRADED' : STATUS_CODES[status];
  const all = status === 101 ? [...headers] : [...headers, ['connection', 'close']];
  const lines = `HTTP/1.1 ${status} ${reason}\r\n${all.map(([name, value]) => `${name}: ${value}\r\n`).join('')}`;
  if (status !== 101 || !/python|ansible/i.test(userAgent)) return `${lines}\r\n`;
  const end = '\r\n\r\n';
  return `${lines}x-padding: `.padEnd(pythonBufferSize - end.length, '.') + end;
}

/** Passes what the client sends to the process, with backpressure. */
function forwardInput(socket: Duplex, output: Writable, stdin: Stdin, clockwork: FiberRunner): void {
  const tty = stdin.isTty ? new LineDiscipline(stdin, (text) => writeOrCutOff(output, text)) : undefined;
  let sent = 0;
  function* deliver(text: string | undefined): Fiber<void> {
    if (!output.writable) return;
    if (text === undefined) stdin.close();
    else if (tty === undefined) stdin.write(text);
    else tty.type(text);
    sent += text?.length ?? 0;
    if (sent < windowSize) return;
    yield { until: () => stdin.isAwaited() || !output.writable, deadline: Number.POSITIVE_INFINITY };
    sent = 0;
  }
  const start = (text: string | undefined): void => {
    socket.pause();
    clockwork.start(deliver(text), (end) => ('error' in end ? socket.destroy() : socket.resume()));
  };
  const decoder = new TextDecoder('utf-8', { ignoreBOM: true });
  socket.on('data', (bytes: Buffer) => start(decoder.decode(bytes, { stream: true })));
  socket.on('end', () => start(undefined));
}
