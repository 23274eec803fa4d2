// Finds the services that the last command changed. Outside lessons and replays, the diagram focuses on them.

import type { TimelineEvent } from '../../protocol.ts';

type Kinds = readonly TimelineEvent['what'][];

const serviceChanges: Kinds = ['created', 'scaled', 'updated', 'reconfigured', 'rolled-back'];
const nodeChanges: Kinds = ['joined', 'left', 'node-removed', 'availability', 'role', 'labels'];
const faults: Kinds = ['power-lost', 'power-back', 'daemon-stopped', 'daemon-started', 'cut-off', 'fault'];
const changes: Kinds = [...serviceChanges, ...nodeChanges, ...faults, 'healed', 'removed', 'container'];

/** Whether an event is a change that a command has made, and not a reaction of the swarm. */
export function isChange({ what }: TimelineEvent): boolean {
  return changes.includes(what);
}

/**
 * The services changed by the last command that changed anything, up to `now`. For example, after
 * `docker service scale web=3 db=2` and then `docker service ls`, returns `web` and `db`. Empty if the last
 * change was of another kind, such as a fault, a node change or the removal of a service.
 */
export function lastChangedServices(events: readonly TimelineEvent[], now: number): readonly string[] {
  // A `line` event is a typed command line, so it separates the changes of one command from earlier ones.
  const past = events.filter(({ what, at }) => at <= now && (what === 'line' || changes.includes(what)));
  const untilLast = past.slice(0, past.findLastIndex(({ what }) => what !== 'line') + 1);
  const first = untilLast.findLastIndex(({ what }) => !serviceChanges.includes(what)) + 1;
  return [...new Set(untilLast.slice(first).flatMap((event) => ('service' in event ? event.service : [])))];
}

/** The last change by a command, end of an update, or new leader, up to `now`. */
export function lastAction(events: readonly TimelineEvent[], now: number): TimelineEvent | undefined {
  return events.findLast(
    ({ at, what }) => at <= now && (what === 'update-ended' || what === 'leads' || changes.includes(what)),
  );
}
