// The reference history of a cluster: every entry ever committed, and the resulting state and members. It is
// built from the managers' logs but kept outside the swarm, so that each manager can be compared with it
// (I-9, I-18, I-27).

import type { EntryData } from '../../manager/peer.ts';
import type { ManagerState } from '../../manager/state.ts';
import type { Member } from '../../model/calls.ts';
import type { ConfigurationEntry, Entry } from '../../raft/index.ts';
import type { StoreEvent } from '../../store/event.ts';
import { hashRecord } from '../../store/hash.ts';
import type { Reader } from '../../store/reader.ts';
import { apply, createStore, reader, restore, type Store, snapshot } from '../../store/store.ts';

export interface CommittedEntry {
  readonly term: number;
  readonly entry: Entry<EntryData>;
  /** The term of the first manager seen to commit the entry. It was committed in this term or earlier. */
  readonly seenInTerm: number;
}

/** An entry that no manager had committed before, or the initial state of a history. */
export interface NewCommit {
  readonly index: number;
  /** Undefined for the initial state. */
  readonly entry: Entry<EntryData> | undefined;
  /** What the entry changed. The history's state already includes it. */
  readonly events: readonly StoreEvent[];
}

export class History {
  readonly #store: Store = createStore();
  readonly #entries = new Map<number, CommittedEntry>();
  readonly #members = new Map<number, Member>();
  readonly #removed = new Set<number>();
  /** The members' Raft IDs after the entry at `index`, ascending. Each membership change adds an item. */
  readonly #voters: { readonly index: number; readonly voters: readonly number[] }[] = [];
  /** The state after everything committed so far. */
  readonly state: Reader = reader(this.#store);

  /** The last index that is known to be committed. */
  get last(): number {
    return this.#store.version;
  }

  /** The entry committed at `index`; undefined if it predates this history or is not committed yet. */
  entry(index: number): CommittedEntry | undefined {
    return this.#entries.get(index);
  }

  /** The members after everything committed so far, by Raft ID. */
  get members(): ReadonlyMap<number, Member> {
    return this.#members;
  }

  /** Raft IDs of removed members, which may never be members again (R-R11). */
  get removed(): ReadonlySet<number> {
    return this.#removed;
  }

  /** The voters after the entry at `index`, ascending; undefined for entries that predate this history. */
  votersAt(index: number): readonly number[] | undefined {
    for (let i = this.#voters.length - 1; i >= 0; i--) {
      const known = this.#voters[i];
      if (known !== undefined && known.index <= index) return known.voters;
    }
    return undefined;
  }

  /**
   * The first index from `from` on at which the voters were exactly `voters` (ascending), if there is one.
   */
  firstIndexWithVoters(voters: readonly number[], from: number): number | undefined {
    if (isSameList(this.votersAt(from) ?? [], voters)) return from;
    return this.#voters.find((known) => known.index > from && isSameList(known.voters, voters))?.index;
  }

  /** Adds and returns the next entry that this manager is the first to commit, if there is one. */
  next(manager: ManagerState): NewCommit | undefined {
    const { log, term } = manager.raft;
    if (this.#voters.length === 0 && log.baseIndex === 0) this.#voters.push({ index: 0, voters: [] });
    if (this.last >= log.committed) return undefined;
    const entry = this.last >= log.baseIndex ? log.entries[this.last - log.baseIndex] : undefined;
    if (entry !== undefined) return this.#append(entry, term);
    return manager.store.version > this.last ? this.#resetTo(manager) : undefined;
  }

  #append(entry: Entry<EntryData>, seenInTerm: number): NewCommit {
    const { index, term } = entry;
    this.#entries.set(index, { term, entry, seenInTerm });
    let events: readonly StoreEvent[] = [];
    if (entry.kind === 'normal' && entry.data?.kind === 'transaction') {
      events = apply(this.#store, entry.data.actions, { version: index });
    } else this.#store.version = index;
    if (entry.kind === 'configuration') this.#changeMembers(entry);
    return { index, entry, events };
  }

  #changeMembers({ index, change }: ConfigurationEntry<EntryData>): void {
    const before = this.votersAt(index) ?? [];
    const voters = new Set(before);
    for (const { type, id } of change?.operations ?? []) {
      if (type === 'remove') {
        voters.delete(id);
        this.#members.delete(id);
        this.#removed.add(id);
      } else {
        voters.add(id);
        if (change?.context?.kind === 'member') this.#members.set(id, change.context.member);
      }
    }
    this.#recordVoters(index, voters);
  }

  #recordVoters(index: number, voters: Iterable<number>): void {
    this.#voters.push({ index, voters: [...voters].sort((a, b) => a - b) });
  }

  /**
   * Restarts the history from this manager's state, because the entries before it are no longer in any log.
   */
  #resetTo({ store, raft, members, removed }: ManagerState): NewCommit {
    const events = restore(this.#store, snapshot(store));
    const index = this.last;
    this.#members.clear();
    for (const [raftId, member] of members) this.#members.set(raftId, member);
    for (const raftId of removed) this.#removed.add(raftId);
    this.#recordVoters(index, raft.configuration.voters);
    return { index, entry: undefined, events };
  }
}

/** Logs share their entry objects, so the identity test usually decides. */
export function isSameEntry(entry: Entry<EntryData>, other: Entry<EntryData>): boolean {
  return entry === other || hashRecord(entry) === hashRecord(other);
}

/** Whether two ascending lists of Raft IDs are the same. */
export function isSameList(left: readonly number[], right: readonly number[]): boolean {
  return left.length === right.length && left.every((id, i) => id === right[i]);
}
