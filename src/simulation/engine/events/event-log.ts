// The buffer of an engine's most recent events. It is not part of the world, so it is empty in a loaded world.

import type { Event, StringMap } from '../api.ts';

/** An event. `at` is virtual time in microseconds; it is converted to a date when the event is sent. */
export interface EngineEvent extends Pick<Event, 'Type' | 'Action'> {
  readonly Actor: { readonly ID: string; readonly Attributes: StringMap };
  readonly scope: string;
  readonly at: number;
}

const maxEvents = 256;

export class EventLog {
  readonly #events: EngineEvent[] = [];
  #count = 0;

  add(event: EngineEvent): void {
    this.#events.push(event);
    this.#count += 1;
    if (this.#events.length > maxEvents) this.#events.shift();
  }

  /** Drops the buffered events. `count` is not reset. */
  clear(): void {
    this.#events.length = 0;
  }

  /** The total number of events ever added. */
  get count(): number {
    return this.#count;
  }

  /** The events after the first `seen` that are still in the buffer. */
  since(seen: number): readonly EngineEvent[] {
    return this.#events.slice(Math.max(0, this.#events.length - (this.#count - seen)));
  }
}
