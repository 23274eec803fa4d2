// The entries that a chapter (a captioned section of a run, see record.ts) lists: its commands, checks and task
// changes, and selected events of the swarm, such as faults and elections.

import type { SwarmEvent } from '../../lab/observe/timeline/swarm-event.ts';
import type { Chapter, SavedEntry } from '../../lab/session/plan/narration.ts';

export type Entry = SavedEntry | { readonly what: 'event'; readonly at: number; readonly event: SwarmEvent };

export type TaskEntry = Extract<Entry, { readonly what: 'task' }>;

type Kinds = readonly SwarmEvent['what'][];

export const faults: Kinds = [
  'power-lost',
  'power-back',
  'daemon-stopped',
  'daemon-started',
  'cut-off',
  'healed',
  'fault',
];
const raft: Kinds = [
  'asks',
  'refused',
  'split',
  'leads',
  'steps-down',
  'no-leader',
  'discarded',
  'quorum-lost',
  'quorum-back',
];
const nodes: Kinds = ['initialized', 'forced', 'joined', 'left', 'believed', 'tasks-lost', 'container'];
const listed: Kinds = [...faults, ...raft, ...nodes, 'pending', 'rolled-back', 'update-ended'];

export function isFaultEntry(entry: Entry): boolean {
  return entry.what === 'event' && faults.includes(entry.event.what);
}

/** Undefined for an event that chapters leave out. */
export function entryOf(event: SwarmEvent): Entry | undefined {
  return listed.includes(event.what) ? { what: 'event', at: event.at, event } : undefined;
}

/** The entries of a plan's chapter, together with the events of its replay. */
export function replayedEntries(
  { entries, from, to }: Chapter,
  events: readonly SwarmEvent[],
): readonly Entry[] {
  const own = events.filter(({ at }) => at > from && at <= to).flatMap((event) => entryOf(event) ?? []);
  return [...own, ...entries].sort((a, b) => a.at - b.at);
}
