// The events that the story lists and the timeline flags.

import type { TimelineEvent } from '../../protocol.ts';
import { second } from './format-time.ts';

/** The services that one `docker stack` command creates or removes follow each other within this time. */
const stackWindow = 5 * second;

/**
 * A command is represented by its effects, so one that changed nothing has no entry. The services of a stack
 * share one entry.
 */
export function notableEvents(timelineEvents: readonly TimelineEvent[]): readonly TimelineEvent[] {
  const notable: TimelineEvent[] = [];
  /** The entry of the last stack command, and its index. */
  let open: { readonly entry: Extract<TimelineEvent, { what: 'stack' }>; readonly index: number } | undefined;
  for (const timelineEvent of timelineEvents) {
    if (timelineEvent.what === 'line') continue;
    if (
      (timelineEvent.what !== 'created' && timelineEvent.what !== 'removed') ||
      timelineEvent.stack === undefined
    ) {
      notable.push(timelineEvent);
      continue;
    }
    const { at, stack, what: change } = timelineEvent;
    if (open?.entry.stack !== stack || open.entry.change !== change || at - open.entry.at > stackWindow) {
      open = { entry: { at, what: 'stack', stack, change, services: 0 }, index: notable.length };
    }
    open = { ...open, entry: { ...open.entry, services: open.entry.services + 1 } };
    // One service that is removed may have been pruned, so its stack may still exist.
    notable[open.index] = change === 'removed' && open.entry.services === 1 ? timelineEvent : open.entry;
  }
  return notable;
}
