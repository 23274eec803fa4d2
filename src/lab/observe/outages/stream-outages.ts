// Records the outages of a stream of requests, such as the stream that `lab load` sends.

import type { RequestsNote } from '../../../simulation/cluster/traffic/requests.ts';
import { second } from '../../../simulation/model/duration.ts';
import { isFailedRequest } from '../client.ts';
import { OutageRecorder, observedEnd, type RecordedRequest, type RequestCounts } from './recorder.ts';

/** From a failed request to the end of the last one. Failures that are at most 3 s apart belong to one outage. */
export interface RequestOutage {
  /** Virtual time in seconds, as `lab.seconds` gives it. */
  readonly start: number;
  readonly seconds: number;
  readonly requests: RequestCounts;
}

export class StreamOutages {
  readonly #recorder = new OutageRecorder();
  /** By ID, in the order of sending. A request that has ended waits here for the earlier ones. */
  readonly #unrecorded = new Map<number, RecordedRequest & { readonly hasEnded: boolean }>();

  /** @param at the virtual time of the note */
  add(note: RequestsNote, at: number): void {
    const { sentAt = at } = this.#unrecorded.get(note.id) ?? {};
    const hasEnded = note.kind === 'request.ended';
    const failedAfter = hasEnded && isFailedRequest(note.ending) ? note.time : undefined;
    this.#unrecorded.set(note.id, { sentAt, failedAfter, hasEnded });
    for (const [id, request] of this.#unrecorded) {
      if (!request.hasEnded) return;
      this.#unrecorded.delete(id);
      this.#recorder.recordRequest(request);
    }
  }

  /** Oldest first. */
  get all(): readonly RequestOutage[] {
    return this.#recorder.outages.flatMap((outage) => {
      const { from, requests } = outage;
      const seconds = (observedEnd(outage, from) - from) / second;
      return requests === undefined ? [] : { start: from / second, seconds, requests };
    });
  }
}
