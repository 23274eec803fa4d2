// The one history of a cluster: every entry that was ever committed, and the state and the members that the entries make. It is built from
// the managers' logs but kept outside of the swarm, so that what each manager does can be compared with it (I-9, I-18, I-27).

import type { EntryData } from '../manager/peer.ts';
import type { ManagerState } from '../manager/state.ts';
import type { Member } from '../model/calls.ts';
import type { ConfigurationEntry, Entry } from '../raft/index.ts';
import type { StoreEvent } from '../store/event.ts';
import { hashRecord } from '../store/hash.ts';
import type { Reader } from '../store/reader.ts';
import { apply, createStore, hashStore, reader, restore, type Store, snapshot } from '../store/store.ts';

/** What is remembered of a committed entry. */
export interface CommittedEntry {
  readonly term: number;
  readonly entry: Entry<EntryData>;
  /**
   * The term of the manager that was the first seen to have committed the entry. The entry was committed in this term or an earlier one.
   */
  readonly seenInTerm: number;
}

/** An entry that no manager had committed before, or the state that a history begins with. */
export interface News {
  readonly index: number;
  /** Undefined for the state that a history begins with. */
  readonly entry: Entry<EntryData> | undefined;
  /** What the entry changed. The history's state already includes it. */
  readonly events: readonly StoreEvent[];
}

export class History {
  readonly #store: Store = createStore();
  readonly #entries = new Map<number, CommittedEntry>();
  /** By index, the hash of the state after it. */
  readonly #states = new Map<number, number>();
  readonly #members = new Map<number, Member>();
  readonly #removed = new Set<number>();
  /** The Raft IDs of the members after the entry at `index`, ascending; a new one with every change. */
  readonly #voters: { readonly index: number; readonly voters: readonly number[] }[] = [];
  /** The state after everything committed so far. */
  readonly state: Reader = reader(this.#store);

  /** The last index that is known to be committed. */
  get last(): number {
    return this.#store.version;
  }

  /** The entry committed at `index`; undefined if it was committed before this history began, or is not committed yet. */
  entry(index: number): CommittedEntry | undefined {
    return this.#entries.get(index);
  }

  /** The hash of the state after the entry at `index`. It is known for the same entries, and for the state that the history began with. */
  stateHash(index: number): number | undefined {
    return this.#states.get(index);
  }

  /** The members after everything committed so far, by Raft ID. */
  get members(): ReadonlyMap<number, Member> {
    return this.#members;
  }

  /** Raft IDs of removed members, which may never be members again (R-R11). */
  get removed(): ReadonlySet<number> {
    return this.#removed;
  }

  /** The voters after the entry at `index`, ascending; undefined for entries that were committed before this history began. */
  votersAt(index: number): readonly number[] | undefined {
    for (let i = this.#voters.length - 1; i >= 0; i--) {
      const known = this.#voters[i];
      if (known !== undefined && known.index <= index) return known.voters;
    }
    return undefined;
  }

  /** The first index from `from` on after which exactly these were the voters, ascending; undefined if there is none yet. */
  whenVoters(voters: readonly number[], from: number): number | undefined {
    if (isSameList(this.votersAt(from) ?? [], voters)) return from;
    return this.#voters.find((known) => known.index > from && isSameList(known.voters, voters))?.index;
  }

  /** Adds the next entry that this manager is the first to have committed; undefined if there is none. */
  next(manager: ManagerState): News | undefined {
    const { log, term } = manager.raft;
    if (this.#voters.length === 0 && log.baseIndex === 0) this.#voters.push({ index: 0, voters: [] });
    if (this.last >= log.committed) return undefined;
    const entry = this.last >= log.baseIndex ? log.entries[this.last - log.baseIndex] : undefined;
    if (entry !== undefined) return this.#append(entry, term);
    return manager.store.version > this.last ? this.#begin(manager) : undefined;
  }

  #append(entry: Entry<EntryData>, seenInTerm: number): News {
    const { index, term } = entry;
    this.#entries.set(index, { term, entry, seenInTerm });
    let events: readonly StoreEvent[] = [];
    if (entry.kind === 'normal' && entry.data?.kind === 'transaction') {
      events = apply(this.#store, entry.data.actions, { version: index });
    } else this.#store.version = index;
    if (entry.kind === 'configuration') this.#changeMembers(entry);
    this.#states.set(index, hashStore(this.#store));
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
    this.#noteVoters(index, voters);
  }

  #noteVoters(index: number, voters: Iterable<number>): void {
    this.#voters.push({ index, voters: [...voters].sort((a, b) => a - b) });
  }

  /** The entries before are in no log any more. The history continues from this manager's state. */
  #begin({ store, raft, members, removed }: ManagerState): News {
    const events = restore(this.#store, snapshot(store));
    const index = this.last;
    this.#states.set(index, hashStore(this.#store));
    this.#members.clear();
    for (const [raftId, member] of members) this.#members.set(raftId, member);
    for (const raftId of removed) this.#removed.add(raftId);
    this.#noteVoters(index, raft.configuration.voters);
    return { index, entry: undefined, events };
  }
}

/** Logs share their entries, so most are the same object. */
export function isSameEntry(entry: Entry<EntryData>, other: Entry<EntryData>): boolean {
  return entry === other || hashRecord(entry) === hashRecord(other);
}

/** Whether two ascending lists of Raft IDs are the same. */
export function isSameList(left: readonly number[], right: readonly number[]): boolean {
  return left.length === right.length && left.every((id, i) => id === right[i]);
}
