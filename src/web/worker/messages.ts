// Messages between machines, as the picture shows them: who says what to whom, and when it arrives.

import type { SwarmTypes } from '../../cluster/types.ts';
import { messageKind } from '../../explain/message-kind.ts';
import type { Flight } from '../../observe/view-model.ts';
import type { Watcher } from '../../sim/world.ts';

/** More are not told one by one; the page could not draw them. */
const mostFlights = 400;

export class Flights implements Pick<Watcher<SwarmTypes>, 'event' | 'sent'> {
  #now = 0;
  #event = 0;
  #last = 0;
  #flights: Flight[] = [];

  event({ at, seq }: { readonly at: number; readonly seq: number }): void {
    this.#now = at;
    this.#event = seq;
  }

  sent(from: string, to: string, body: SwarmTypes['body'], due: number | undefined): void {
    if (from === to || this.#flights.length >= mostFlights) return;
    // requests.ts tells those.
    if (body.kind.startsWith('request') || body.kind.startsWith('overlay')) return;
    this.#last += 1;
    this.#flights.push({
      id: this.#last,
      event: this.#event,
      from,
      to,
      kind: messageKind(body),
      sent: this.#now,
      due,
    });
  }

  /** Those that were sent since the last call. */
  take(): readonly Flight[] {
    const flights = this.#flights;
    this.#flights = [];
    return flights;
  }
}
