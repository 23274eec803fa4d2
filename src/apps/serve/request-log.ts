// The requests of a server's clients, for tests and reports. A test's faults may be placed at them.

import type { Session } from '../../lab/session/session.ts';
import type { Endpoint, Response } from '../../simulation/engine/http.ts';
import { isRecord } from '../../simulation/model/is-record.ts';
import type { ClientRequest } from '../../tools/run/client.ts';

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
    const { faults } = this.#session;
    return {
      *request(request) {
        const entry = add(request.method, request.target);
        const response = yield* faults.requests.serve(machine, engine, request);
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
