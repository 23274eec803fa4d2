// The requests of a server's clients, for tests and reports.

import { formatTime } from '../base/time.ts';
import { isRecord } from '../base/validate.ts';
import type { Endpoint, Response } from '../engine/http.ts';
import type { ClientRequest } from '../run/client.ts';
import type { Session } from '../session/session.ts';

const maxRequests = 10_000;

export class RequestLog {
  readonly #session: Session;
  #entries: ClientRequest[] = [];

  constructor(session: Session) {
    this.#session = session;
    session.onWorldReplaced(() => {
      this.#entries = [];
    });
  }

  get entries(): readonly ClientRequest[] {
    return this.#entries.map((entry) => ({ ...entry }));
  }

  /** Wraps a machine's engine so that its requests are logged. */
  watching(machine: string, engine: Endpoint): Endpoint {
    const add = (method: string, path: string): ClientRequest => {
      const entry = { at: this.#session.swarm.world.now, machine, method, path };
      if (this.#entries.push(entry) > maxRequests) this.#entries.shift();
      return entry;
    };
    return {
      *request(request) {
        const entry = add(request.method, request.target);
        const response = yield* engine.request(request);
        const message = errorMessageOf(response);
        Object.assign(entry, { status: response.status }, message !== undefined && { message });
        return response;
      },
    };
  }
}

function errorMessageOf({ status, body, headers }: Response): string | undefined {
  if (status < 400 || typeof body !== 'string' || body === '') return undefined;
  const parsed: unknown = headers.get('content-type') === 'application/json' ? JSON.parse(body) : undefined;
  return isRecord(parsed) && typeof parsed.message === 'string' ? parsed.message : body.trim();
}

/** How many lines a report shows. */
const maxLines = 30;

/** One line for each request, or for several in a row that differ only in their time. */
export function requestLines(requests: readonly ClientRequest[]): readonly string[] {
  const groups: { readonly at: number; readonly text: string; count: number }[] = [];
  for (const { at, machine, method, path, status = 'no response', message } of requests) {
    const text = `${machine}  ${method} ${readable(path)}  ${status}${message === undefined ? '' : ` ${message}`}`;
    const last = groups.at(-1);
    if (last?.text === text) last.count += 1;
    else groups.push({ at, text, count: 1 });
  }
  const omitted = groups.slice(0, -maxLines).reduce((sum, { count }) => sum + count, 0);
  return [
    ...(omitted > 0 ? [`(${omitted} earlier)`] : []),
    ...groups
      .slice(-maxLines)
      .map(({ at, text, count }) => `${formatTime(at)}  ${text}${count > 1 ? `  (${count} times)` : ''}`),
  ];
}

/** dockerode repeats the body of a request in its query. */
const maxPathLength = 100;

function readable(path: string): string {
  return path.length > maxPathLength ? `${path.slice(0, maxPathLength)}...` : path.replace(/\?$/, '');
}
