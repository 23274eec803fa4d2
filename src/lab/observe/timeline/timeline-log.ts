// The entries of a timeline, to which its parts add.

import type { UntimedEvent } from './store-events.ts';
import type { SwarmEvent } from './swarm-event.ts';

/** An entry that is not about the swarm. */
export interface ExtraEvent {
  readonly what: 'property';
  readonly at: number;
}

export interface TimelineLog<Extra extends ExtraEvent> {
  /** The time of new entries. */
  now: number;
  /** Oldest first. */
  readonly entries: (SwarmEvent | Extra)[];
  record(entry: UntimedEvent): void;
  /** Call it after any other change to what the timeline shows. */
  changed(): void;
}
