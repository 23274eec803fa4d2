// Collects the messages between machines ("flights") for the diagram: sender, receiver, kind, arrival time.

import { messageKind } from '../../../lab/explain/message-kind.ts';
import type { Flight } from '../../../lab/observe/view-model/view-model.ts';
import type { SwarmTypes } from '../../../simulation/cluster/types.ts';
import type { Watcher } from '../../../simulation/sim/world.ts';

/** The page could not draw more. */
const maxFlightsPerFrame = 400;

export class Flights implements Pick<Watcher<SwarmTypes>, 'event' | 'sent'> {
  #now = 0;
  #eventSeq = 0;
  #lastId = 0;
  #flights: Flight[] = [];

  event({ at, seq }: { readonly at: number; readonly seq: number }): void {
    this.#now = at;
    this.#eventSeq = seq;
  }

  sent(from: string, to: string, body: SwarmTypes['body'], due: number | undefined): void {
    if (from === to || this.#flights.length >= maxFlightsPerFrame) return;
    // These are collected by requests.ts.
    if (body.kind.startsWith('request') || body.kind.startsWith('overlay')) return;
    this.#lastId += 1;
    this.#flights.push({
      id: this.#lastId,
      event: this.#eventSeq,
      from,
      to,
      kind: messageKind(body),
      ...(body.kind === 'call' && body.call.method === 'dispatcher.heartbeat' && { isNodeHeartbeat: true }),
      sent: this.#now,
      due,
    });
  }

  /** The messages that were sent since the last call. */
  take(): readonly Flight[] {
    const flights = this.#flights;
    this.#flights = [];
    return flights;
  }
}
