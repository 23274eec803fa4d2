// The timeline of a branch: the events of its swarm, and its properties.

import { SwarmTimeline } from '../../../lab/observe/timeline/swarm-timeline.ts';
import type { PropertyEvent, PropertyView } from '../property-view.ts';
import type { Marks } from '../protocol.ts';

export class Timeline extends SwarmTimeline<PropertyEvent> {
  #properties: readonly PropertyView[] = [];
  #marks: Marks | undefined;

  override get marks(): Marks {
    const marks = super.marks;
    if (this.#marks?.timelineEvents !== marks.timelineEvents)
      this.#marks = { ...marks, properties: this.#properties };
    return this.#marks;
  }

  /** @param events the failures since the last call */
  takeProperties(properties: readonly PropertyView[], events: readonly PropertyEvent[]): void {
    this.#properties = properties;
    this.add(events);
  }
}
