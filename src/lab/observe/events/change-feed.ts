// The one source of a swarm's main changes: faults, new leaders and committed log entries. The story, the playground's
// timeline, the events of the lab object and every other reader of commits derive from it.
//
// A leader reports each transaction that it applies. That misses the entries that are committed around a change of
// leader, because a new leader applies them before it starts to act. The feed reads those from the log of the first
// manager that applies them.

import type { SwarmTypes, SwarmWorld } from '../../../simulation/cluster/types.ts';
import { isFault } from '../../../simulation/faults/records.ts';
import type { EntryData } from '../../../simulation/manager/peer.ts';
import type { ManagerState } from '../../../simulation/manager/state.ts';
import type { Entry } from '../../../simulation/raft/index.ts';
import type { SimEvent } from '../../../simulation/sim/event.ts';
import type { Fault } from '../../../simulation/sim/fault.ts';
import type { Watcher } from '../../../simulation/sim/world.ts';
import type { StoreEvent } from '../../../simulation/store/event.ts';

export interface Commit {
  /** The first manager to apply the entry, and its machine. */
  readonly manager: ManagerState;
  readonly host: string;
  readonly entry: Entry<EntryData>;
  /** Empty unless the entry is a transaction. */
  readonly events: readonly StoreEvent[];
}

/** Its methods are called in the middle of an event of the world. */
export interface ChangeListener {
  /** Called before the fault takes effect. */
  onFault?(fault: Fault): void;
  onLeader?(host: string, term: number): void;
  onCommit(commit: Commit): void;
}

export class ChangeFeed implements Watcher<SwarmTypes> {
  readonly #world: SwarmWorld;
  readonly #listener: ChangeListener;
  /** The index of the last entry that was reported, by the ID of its swarm. */
  readonly #reported = new Map<string, number>();
  /** The entries that were read from a log. A former leader that was frozen may still report one of them. */
  readonly #readFromLog = new WeakSet<Entry<EntryData>>();
  /** The version of the store that was examined last. While nothing changes, all managers have this version. */
  #lastVersion = 0;

  constructor(world: SwarmWorld, listener: ChangeListener) {
    this.#world = world;
    this.#listener = listener;
    for (const manager of world.hostNames().flatMap((host) => managerIn(world.stateOf(host)) ?? []))
      this.#advance(manager, manager.store.version);
  }

  event({ kind, body }: SimEvent<SwarmTypes>): void {
    // Adding and configuring machines is setup, not a fault.
    if (kind === 'fault' && isFault(body)) this.#listener.onFault?.(body);
  }

  note(host: string, note: SwarmTypes['note']): void {
    if (!isFeedNote(note)) return;
    const manager = managerIn(this.#world.stateOf(host));
    if (note.kind === 'raft.announced') {
      if (manager !== undefined) this.#catchUp(host, manager, manager.store.version);
      this.#listener.onLeader?.(host, note.term);
      return;
    }
    if (manager === undefined) return;
    this.#catchUp(host, manager, note.index - 1);
    this.#advance(manager, note.index);
    const entry = entryAt(manager.raft.log, note.index);
    if (entry !== undefined && !this.#readFromLog.has(entry))
      this.#listener.onCommit({ manager, host, entry, events: note.events });
  }

  handled({ to }: SimEvent<SwarmTypes>, state: SwarmTypes['state'] | undefined): void {
    const manager = managerIn(state);
    if (manager === undefined || manager.store.version === this.#lastVersion) return;
    this.#lastVersion = manager.store.version;
    this.#catchUp(to, manager, manager.store.version);
  }

  /** Reports the entries up to the index `last` that no leader has reported. */
  #catchUp(host: string, manager: ManagerState, last: number): void {
    for (let index = this.#advance(manager, last) + 1; index <= last; index++) {
      const entry = entryAt(manager.raft.log, index);
      if (entry === undefined) continue;
      this.#readFromLog.add(entry);
      this.#listener.onCommit({ manager, host, entry, events: actionsOf(entry) });
    }
  }

  /** Marks a swarm's entries up to `index` as reported. Returns the former mark, or `index` for a new swarm. */
  #advance({ store }: ManagerState, index: number): number {
    const swarmId = store.tables.cluster.keys().next().value;
    if (swarmId === undefined) return index;
    const before = this.#reported.get(swarmId) ?? index;
    this.#reported.set(swarmId, Math.max(before, index));
    return before;
  }
}

/** The listeners of `watchCommits`. They share one feed for each world, because a feed looks at every event. */
const commitListeners = new WeakMap<SwarmWorld, ((commit: Commit) => void)[]>();

/** Reports each entry that changes the store from now on, once, whichever leader commits it. */
export function watchCommits(world: SwarmWorld, onCommit: (commit: Commit) => void): void {
  const listeners = commitListeners.get(world) ?? [];
  listeners.push(onCommit);
  if (commitListeners.has(world)) return;
  commitListeners.set(world, listeners);
  const feed = new ChangeFeed(world, {
    onCommit: (commit) => {
      if (commit.events.length > 0) for (const listener of listeners) listener(commit);
    },
  });
  world.watch({
    noteKinds: feedNotes,
    note: (host, note) => feed.note(host, note),
    handled: (event, state) => feed.handled(event, state),
  });
}

export const feedNotes = ['store.changed', 'raft.announced'] as const;

export type FeedNote = Extract<SwarmTypes['note'], { readonly kind: (typeof feedNotes)[number] }>;

/** Whether a note is one that a feed reads. */
export function isFeedNote(note: SwarmTypes['note']): note is FeedNote {
  return note.kind === 'store.changed' || note.kind === 'raft.announced';
}

export function actionsOf(entry: Entry<EntryData>): readonly StoreEvent[] {
  return entry.kind !== 'configuration' && entry.data?.kind === 'transaction' ? entry.data.actions : [];
}

function managerIn(state: SwarmTypes['state'] | undefined): ManagerState | undefined {
  return state?.role === 'node' ? state.manager : undefined;
}

export function entryAt(log: ManagerState['raft']['log'], index: number): Entry<EntryData> | undefined {
  return log.entries[index - log.baseIndex - 1];
}
