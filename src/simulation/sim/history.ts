// A ring buffer of the most recent events, used to report the causes of an error. It does not affect the
// world and is not saved.

import type { SimEvent, WorldTypes } from './event.ts';

/** An error that stopped a run, with the chain of events that led to it, newest first. */
export class WorldError extends Error {
  constructor(error: unknown, chain: readonly string[]) {
    const message = error instanceof Error ? error.message : String(error);
    super([message, ...chain.map((line) => `  ${line}`)].join('\n'), { cause: error });
    this.name = 'WorldError';
  }
}

/** How many handled events the buffer holds. More would outlive the young generation of the heap, which is slow. */
const capacity = 64;

/** The maximum length of a chain of causes. */
const maxChainLength = 20;

export class History<T extends WorldTypes> {
  readonly #events: SimEvent<T>[] = [];
  #count = 0;

  add(event: SimEvent<T>): void {
    this.#events[this.#count % capacity] = event;
    this.#count += 1;
  }

  /** The event that is being handled, or was handled last. */
  get last(): SimEvent<T> | undefined {
    return this.#events[(this.#count - 1) % capacity];
  }

  /**
   * Wraps an error thrown by `event` with the events that led to it, as far as the buffer still holds them.
   */
  explain(error: unknown, event: SimEvent<T>): WorldError {
    return new WorldError(error, this.causesOf(event));
  }

  /** The event that was handled last, and the events that led to it, the newest first. */
  lastCauses(): readonly string[] {
    const { last } = this;
    return last === undefined ? [] : this.causesOf(last);
  }

  causesOf(event: SimEvent<T>): readonly string[] {
    const bySeq = new Map(this.#events.map((known) => [known.seq, known]));
    const chain: string[] = [];
    for (let link: SimEvent<T> | undefined = event; link !== undefined && chain.length < maxChainLength; ) {
      chain.push(describeEvent(link));
      link = bySeq.get(link.cause);
    }
    return chain;
  }
}

function describeEvent<T extends WorldTypes>(event: SimEvent<T>): string {
  const { at, seq, kind, to, from, body } = event;
  const host = event.kind === 'fault' ? ('host' in event.body ? event.body.host : 'the network') : to;
  return `at ${at} us, event ${seq}: ${kind} ${body.kind} for ${host}${from === '' ? '' : ` from ${from}`}`;
}
