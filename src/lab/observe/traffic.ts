// The results of simulated HTTP requests: a reply, the counts of a stream, and curl's error messages.

import type { RequestOutcome, RequestsNote } from '../../simulation/cluster/traffic/requests.ts';
import { millisecond, second } from '../../simulation/model/duration.ts';
import { parseWebAddress } from '../../simulation/model/networking/web-address.ts';
import { type RequestOutage, StreamOutages } from './outages/stream-outages.ts';

/** The result of a request. */
export interface Reply {
  /** The task that answered, `web.1`; empty when none did. */
  readonly task: string;
  /** The machine that answered; empty when none did. */
  readonly node: string;
  /** The source address that the task saw. */
  readonly client: string;
  /** curl's error message; empty on success. */
  readonly error: string;
  /** The duration of the request, in seconds. */
  readonly time: number;
}

export type EndedRequest = Pick<Extract<RequestsNote, { readonly kind: 'request.ended' }>, 'ending' | 'time'>;

export const defaultPort = 80;

/** A stream of requests, with counts of their results so far. */
export class Traffic {
  readonly #to: string;
  readonly #halt: () => void;
  readonly #inFlight: () => boolean;
  readonly #wait: () => void;
  readonly #byTask = new Map<string, number>();
  readonly #byNode = new Map<string, number>();
  readonly #now: () => number;
  readonly #outages = new StreamOutages();
  #isSending = true;
  #sent = 0;
  #answered = 0;
  #refused = 0;
  #closed = 0;
  #timedOut = 0;
  #unresolved = 0;
  #httpErrors = 0;
  #slowest = 0;

  /**
   * @param halt stops sending
   * @param inFlight whether any request is unfinished
   * @param wait runs the world until all requests have finished
   * @param now gives the virtual time
   */
  constructor(to: string, halt: () => void, inFlight: () => boolean, wait: () => void, now: () => number) {
    this.#now = now;
    this.#to = to;
    this.#halt = halt;
    this.#inFlight = inFlight;
    this.#wait = wait;
  }

  get sent(): number {
    return this.#sent;
  }

  /** Requests that succeeded. */
  get answered(): number {
    return this.#answered;
  }

  /** Requests whose connection was refused. */
  get refused(): number {
    return this.#refused;
  }

  /** Requests whose connection closed before the response, because the container was killed. */
  get closed(): number {
    return this.#closed;
  }

  /** Requests that got no response in time. */
  get timedOut(): number {
    return this.#timedOut;
  }

  /** Requests whose host name did not resolve. */
  get unresolved(): number {
    return this.#unresolved;
  }

  /** Requests that got an HTTP error status from a task or a load balancer. */
  get httpErrors(): number {
    return this.#httpErrors;
  }

  /** Finished requests that did not succeed, for any reason. */
  get failed(): number {
    return this.#refused + this.#closed + this.#timedOut + this.#unresolved + this.#httpErrors;
  }

  /** Successful responses per task. */
  get byTask(): ReadonlyMap<string, number> {
    return this.#byTask;
  }

  /** Successful responses per machine. */
  get byNode(): ReadonlyMap<string, number> {
    return this.#byNode;
  }

  /** The duration of the slowest successful request, in seconds. */
  get slowest(): number {
    return this.#slowest;
  }

  /** The outages so far, oldest first. */
  get outages(): readonly RequestOutage[] {
    return this.#outages.all;
  }

  /** Stops sending, and waits for the requests in flight to finish. */
  stop(): this {
    this.halt();
    this.#wait();
    return this;
  }

  /** Stops sending, without waiting. */
  halt(): void {
    this.#isSending = false;
    this.#halt();
  }

  /** False once it has been stopped. */
  get isSending(): boolean {
    return this.#isSending;
  }

  /** Whether no request is in flight. If the source machine crashed, its last requests have no result. */
  get ended(): boolean {
    return !this.#inFlight();
  }

  /** Counts a request that was sent or has finished. */
  hear(note: RequestsNote): void {
    this.#outages.add(note, this.#now());
    if (note.kind === 'request.sent') {
      this.#sent += 1;
      return;
    }
    const { task, node, error, time } = replyOf(note, this.#to);
    if (error === '') {
      this.#answered += 1;
      this.#slowest = Math.max(this.#slowest, time);
      count(this.#byTask, task);
      count(this.#byNode, node);
      return;
    }
    switch (note.ending.kind) {
      case 'response':
        this.#httpErrors += 1;
        break;
      case 'refused':
        this.#refused += 1;
        break;
      case 'closed':
        this.#closed += 1;
        break;
      case 'silent':
        this.#timedOut += 1;
        break;
      case 'unknown':
        this.#unresolved += 1;
    }
  }

  /** The counts as one line for the story. */
  summary(): string {
    const kinds = [
      ['refused', this.#refused],
      ['closed early', this.#closed],
      ['timed out', this.#timedOut],
      ['not resolved', this.#unresolved],
      ['answered with an error', this.httpErrors],
    ] as const;
    const failures = kinds.filter(([, number]) => number > 0).map(([what, number]) => `${number} ${what}`);
    return `has sent ${this.#sent} requests to ${this.#to}: ${[`${this.#answered} answered`, ...failures].join(', ')}`;
  }
}

function count(counts: Map<string, number>, key: string): void {
  counts.set(key, (counts.get(key) ?? 0) + 1);
}

export function replyOf({ ending, time }: EndedRequest, to: string): Reply {
  const error = errorText(ending, to, Math.floor(time / millisecond));
  const by = ending.kind === 'response' ? ending.by : undefined;
  return {
    task: by === undefined || by.taskId === '' ? '' : by.name,
    node: by?.host ?? '',
    client: by?.client ?? '',
    error,
    time: time / second,
  };
}

/** What `curl --fail` 7.88 prints to standard error. */
export function errorText(ending: RequestOutcome, to: string, milliseconds: number): string {
  if (ending.kind === 'response')
    return ending.status < 400 ? '' : `curl: (22) The requested URL returned error: ${ending.status}`;
  if (ending.kind === 'closed') return 'curl: (52) Empty reply from server';
  if (ending.kind === 'silent') return `curl: (28) Connection timed out after ${milliseconds} milliseconds`;
  const address = parseWebAddress(to);
  const [host = '', port = defaultPort] = address
    ? [address.host, address.port]
    : to.replace(/\/.*$/, '').split(':');
  return ending.kind === 'unknown'
    ? `curl: (6) Could not resolve host: ${host}`
    : `curl: (7) Failed to connect to ${host} port ${port} after ${milliseconds} ms: Couldn't connect to server`;
}
