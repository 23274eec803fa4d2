// The HTTP server for the engines of all machines, on one port. `/worker1/v1.50/services` goes to the engine
// of worker1, and a path without a machine name goes to the machine of the port.

import { type IncomingMessage, Server, type ServerResponse, STATUS_CODES } from 'node:http';
import type { Duplex, Writable } from 'node:stream';
import { clearTimeout, setImmediate, setTimeout } from 'node:timers';
import { type FiberEnd, WorldReplaced } from '../../lab/base/fibers.ts';
import { recordedEngine } from '../../lab/session/plan/request-line.ts';
import type { Session } from '../../lab/session/session.ts';
import {
  ConnectionLost,
  type Endpoint,
  type Request,
  type Response,
  type Stream,
} from '../../simulation/engine/http.ts';
import type { View } from '../../simulation/engine/view.ts';
import { textOfBytes } from '../../simulation/model/encoding/bytes.ts';
import { messageOf } from '../../tools/io/session-file.ts';
import { rejectionOf } from './guard.ts';
import { createOutput, readUpgradeBody, respond, withoutUpgrade } from './hijack.ts';
import { LabRoutes } from './lab-routes.ts';
import { writeOrCutOff } from './output.ts';
import type { FiberRunner } from './pacer.ts';
import { servePage } from './page-files.ts';
import { streamRun } from './run-stream.ts';

/** In bytes. Enough for a config of 1,000 KB in base64, with its JSON envelope. */
const maxBodyBytes = 4 * 1024 * 1024;
/** Milliseconds. */
const lingerTime = 1_000;
const maxConnections = 1_000;
/** Linux gives out no process ID above 4,194,304, so a client that signals a simulated process hits no real one. */
const pidOffset = 5_000_000;

/** Node.js forgets a connection once it is upgraded, and would wait for it on closing. */
class EngineServer extends Server {
  readonly upgraded = new Set<Duplex>();

  override closeAllConnections(): void {
    super.closeAllConnections();
    for (const socket of this.upgraded) socket.destroy();
  }
}

export interface PortOptions {
  /** The machine of the port. Default: the first one. */
  readonly machine?: string | undefined;
  /** The ports of one swarm share these. */
  readonly labRoutes?: LabRoutes;
  /** Default: `recordedEngine`. */
  readonly engineOf?: (machine: string, view: View) => Endpoint;
  /** How long a client may take to send a request, in milliseconds. Default: 30 s. */
  readonly requestTimeout?: number;
}

/** Everything that a port needs to serve a request. */
interface Port extends Required<Omit<PortOptions, 'requestTimeout'>> {
  readonly session: Session;
  readonly clockwork: FiberRunner;
}

/** Creates the server. The caller makes it listen. */
export function createEngineServer(
  session: Session,
  clockwork: FiberRunner,
  {
    machine,
    labRoutes = new LabRoutes(session, clockwork),
    engineOf = (name, view) => recordedEngine(session, name, view),
    requestTimeout = 30_000,
  }: PortOptions = {},
): Server {
  session.view = { ...session.view, pidOffset };
  const port = { session, clockwork, machine, labRoutes, engineOf };
  const options = {
    requestTimeout,
    headersTimeout: requestTimeout,
    connectionsCheckingInterval: Math.ceil(requestTimeout / 30),
    keepAliveTimeout: 60_000,
    // Node.js would reject the request without a message.
    requireHostHeader: false,
    // Since Node.js 22.21 and 24.9.
    shouldUpgradeCallback: isUpgradeAccepted,
  };
  const server = new EngineServer(options);
  server.maxConnections = maxConnections;
  server.on('request', (request: IncomingMessage, response: ServerResponse) => {
    const rejection = rejectionOf(request);
    if (rejection !== undefined) {
      refuse(response, 403, rejection);
      return;
    }
    readBody(request, (body) => {
      if (body === undefined) {
        response.setHeader('connection', 'close');
        refuse(response, 413, `request body too large: at most ${maxBodyBytes} bytes`);
        return;
      }
      route(port, request, body, response);
    });
  });
  server.on('upgrade', (request: IncomingMessage, socket: Duplex, head: Buffer) => {
    if (head.length > 0) socket.unshift(head);
    if (!isUpgradeAccepted(request)) {
      socket.unshift(withoutUpgrade(request));
      server.emit('connection', socket);
      return;
    }
    server.upgraded.add(socket);
    const timeout = setTimeout(() => endWithStatus(socket, 408), requestTimeout);
    socket.on('close', () => {
      clearTimeout(timeout);
      server.upgraded.delete(socket);
    });
    socket.on('error', () => socket.destroy());
    const serve = (body: string): void => {
      clearTimeout(timeout);
      const output = createOutput(socket);
      serveEngine(port, request, body, output, (response) =>
        respond(request, socket, output, response, clockwork),
      );
    };
    // Node.js 26 reads the body as that of any request. Earlier versions report an empty one, and leave it on
    // the socket.
    readBody(request, (body) => {
      if (body === undefined) endWithStatus(socket, 413);
      else if (body !== '') serve(body);
      else readUpgradeBody(socket, Number(request.headers['content-length'] ?? 0), serve);
    });
  });
  server.on('clientError', ({ code }: NodeJS.ErrnoException, socket) => {
    if (code === 'ECONNRESET') socket.destroy();
    else endWithStatus(socket, clientErrorStatuses.get(code) ?? 400);
  });
  return server;
}

/** Other protocols are declined, and the ordinary handler rejects what is not allowed. */
function isUpgradeAccepted(request: IncomingMessage): boolean {
  const { upgrade, 'content-length': length = '0' } = request.headers;
  return (
    upgrade?.toLowerCase() === 'tcp' && rejectionOf(request) === undefined && Number(length) <= maxBodyBytes
  );
}

const clientErrorStatuses: ReadonlyMap<string | undefined, number> = new Map([
  ['HPE_HEADER_OVERFLOW', 431],
  ['ERR_HTTP_REQUEST_TIMEOUT', 408],
]);

/** Answers on a connection that has no response object, and closes it, whether or not the client does. */
function endWithStatus(socket: Duplex, status: number): void {
  if (!socket.writable) {
    socket.destroy();
    return;
  }
  const message = STATUS_CODES[status];
  const text = JSON.stringify({ message });
  socket.end(
    `HTTP/1.1 ${status} ${message}\r\ncontent-type: application/json\r\ncontent-length: ${text.length}\r\nconnection: close\r\n\r\n${text}`,
  );
  // Closing at once would reset a client that is still sending, before it has read the answer.
  setTimeout(() => socket.destroy(), lingerTime).unref();
}

function route(port: Port, request: IncomingMessage, body: string, response: ServerResponse): void {
  const { session, labRoutes } = port;
  const { method = 'GET', url = '/' } = request;
  const [path = ''] = url.split('?');
  const own = labRoutes.byPath.get(path);
  if (own !== undefined) {
    if (method !== own.method) {
      response.setHeader('allow', own.method);
      refuse(response, 405, `${path} takes ${own.method}, not ${method}`);
    } else own.serve(request, body, response);
    return;
  }
  if (path === '/lab/run' && method === 'GET') {
    streamRun(session, response);
    return;
  }
  if (method === 'GET' && servePage(path, { live: './lab/run' }, response)) return;
  serveEngine(port, request, body, response, ({ status, headers, body: content }) => {
    response.writeHead(status, Object.fromEntries(headers));
    if (typeof content !== 'string') response.flushHeaders();
  });
}

/** Splits a URL into the machine name and the path for its engine. */
function machineOf(port: Port, url: string): readonly [machine: string, target: string] {
  const { swarm } = port.session;
  const [, name = '', rest = ''] = /^\/([^/?]*)(.*)$/s.exec(url) ?? [];
  if (swarm.machines.some((machine) => machine.name === name))
    return [name, rest.startsWith('/') ? rest : `/${rest}`];
  return [port.machine ?? swarm.machines[0]?.name ?? '', url];
}

/**
 * Passes a request to its engine, and writes the response body to `output`.
 * @param onResponse writes the status and the headers
 */
function serveEngine(
  port: Port,
  { method = 'GET', url = '/', headers: given }: IncomingMessage,
  body: string,
  output: Writable,
  onResponse: (response: Response) => void,
): void {
  const { session, clockwork, engineOf } = port;
  const [machine, target] = machineOf(port, url);
  // The port of a machine outlives the world that had it.
  if (!session.swarm.machines.some(({ name }) => name === machine)) {
    output.destroy();
    return;
  }
  const headers = new Map<string, string>();
  for (const [name, value] of Object.entries(given)) {
    if (value !== undefined) headers.set(name, Array.isArray(value) ? value.join(', ') : value);
  }
  const request: Request = { method, target, headers, body };
  const view = { ...session.view, calendar: clockwork.calendar ?? session.view.calendar };
  const task = clockwork.start(engineOf(machine, view).request(request), (end) => {
    if (output.destroyed) return;
    // A machine that is off refuses connections. This one is already accepted, so it is dropped.
    if ('error' in end && (end.error instanceof ConnectionLost || end.error instanceof WorldReplaced)) {
      output.destroy();
      return;
    }
    const response = 'error' in end ? bugResponse(end.error) : end.result;
    onResponse(response);
    if (typeof response.body === 'string') output.end(response.body);
    else pump(session, clockwork, response.body, output);
  });
  output.on('close', () => task.cancel());
}

function bugResponse(error: unknown): Response {
  const body = `${JSON.stringify({ message: `a bug in swarmlab: ${messageOf(error)}` })}\n`;
  return { status: 500, headers: new Map([['content-type', 'application/json']]), body };
}

/** Streams a response body. */
function pump(session: Session, clockwork: FiberRunner, stream: Stream, response: Writable): void {
  const { swarm } = session;
  let open = true;
  const next = (): void => {
    if (!open) return;
    // The session replaced its world between two chunks, so the stream is dead.
    if (session.swarm !== swarm) {
      response.destroy();
      return;
    }
    const onEnd = (end: FiberEnd<Uint8Array | undefined>): void => {
      if (!open) return;
      if ('error' in end) response.destroy();
      else if (end.result === undefined) response.end();
      else {
        writeOrCutOff(response, end.result);
        // This keeps a burst of chunks from growing the stack.
        setImmediate(next);
      }
    };
    const task = clockwork.start(stream.next(), onEnd, () => stream.isPassive?.() === true);
    cancel = () => task.cancel();
  };
  let cancel = (): void => {};
  response.on('close', () => {
    open = false;
    cancel();
    stream.close();
  });
  next();
}

/** @param onBody receives undefined if the body is too large */
function readBody(request: IncomingMessage, onBody: (body: string | undefined) => void): void {
  // Reject a declared size over the limit without waiting for the body.
  if (Number(request.headers['content-length']) > maxBodyBytes) {
    request.resume();
    onBody(undefined);
    return;
  }
  const chunks: Buffer[] = [];
  let size = 0;
  request.on('data', (chunk: Buffer) => {
    size += chunk.length;
    if (size <= maxBodyBytes) chunks.push(chunk);
    else if (size - chunk.length <= maxBodyBytes) onBody(undefined);
  });
  request.on('end', () => {
    if (size > maxBodyBytes) return;
    const bytes = Buffer.concat(chunks);
    // Only an archive is binary. In JSON, Docker too replaces the bytes that are not UTF-8.
    onBody(/\/archive\?/.test(request.url ?? '') ? textOfBytes(bytes) : bytes.toString('utf8'));
  });
}

function refuse(response: ServerResponse, status: number, message: string): void {
  const text = `${JSON.stringify({ message })}\n`;
  response.writeHead(status, { 'content-type': 'application/json' });
  response.end(text);
}
