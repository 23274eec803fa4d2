// Tracing: every event and note of a run as one line of JSON. A trace is made by replaying a run, so ordinary
// runs do not pay for it. This file does no I/O; the sink decides where the lines go.

import type { SimEvent, WorldTypes } from './event.ts';
import type { Watcher } from './world.ts';

/** One line of a trace, with its fields in this order. */
interface TraceLine {
  /** Virtual time, integer microseconds. */
  readonly at: number;
  /** The number of the event; 0 for a note. */
  readonly seq: number;
  /** The event during which it was created; 0 = from outside. */
  readonly cause: number;
  readonly kind: SimEvent<WorldTypes>['kind'] | 'note';
  /** The host that the event happens to, or that made the note; empty for faults. */
  readonly to: string;
  /** The host that sent a message; otherwise empty. */
  readonly from: string;
  /** As JSON. A Map is the list of its pairs and a Set the list of its members, in their order. */
  readonly body: unknown;
}

/**
 * A watcher that passes one line of JSON, without line end, to `sink` for each event when it is handled and
 * for each note when it is made.
 */
export function createTrace<T extends WorldTypes>(sink: (line: string) => void): Watcher<T> {
  let now = 0;
  const write = (line: TraceLine) => sink(JSON.stringify(line, collectionsAsArrays));
  return {
    event({ at, seq, cause, kind, to, from, body }) {
      now = at;
      write({ at, seq, cause, kind, to, from, body });
    },
    note(host, note, cause) {
      write({ at: now, seq: 0, cause, kind: 'note', to: host, from: '', body: note });
    },
  };
}

function collectionsAsArrays(_key: string, value: unknown): unknown {
  return value instanceof Map || value instanceof Set ? [...value] : value;
}
