// A readable view of a manager's Raft log: what each entry changes, and which managers store it. It reads the
// memory of all running managers, and the disks of those that are powered off.

import type { Swarm } from '../../../simulation/cluster/swarm.ts';
import { inSwarm, swarmOfMachine } from '../../../simulation/cluster/swarm-under-test.ts';
import type { EntryData } from '../../../simulation/manager/peer.ts';
import type { ManagerState } from '../../../simulation/manager/state.ts';
import type { Member } from '../../../simulation/model/calls.ts';
import { type Entry, type Operation, termAt } from '../../../simulation/raft/index.ts';
import { describeAction } from '../../../simulation/store/describe.ts';
import { actionsOf } from '../events/change-feed.ts';
import { committedThrough } from './commitment.ts';
import { readableManagers } from './readable-managers.ts';

/** A log entry and its replication state. */
export interface LogEntryView {
  readonly index: number;
  readonly term: number;
  /** As known to the queried manager. */
  readonly state: 'applied' | 'committed' | 'uncommitted';
  /** False once the entry is committed, even if the queried manager does not know that yet. */
  readonly canBeLost: boolean;
  /** The running managers that have it, in their log or in a snapshot. */
  readonly holders: readonly string[];
  /** The managers that are off and have it on their disks. */
  readonly onDisk: readonly string[];
  /** What it changes, such as `service web: replicas 3 -> 5`. */
  readonly changes: readonly string[];
}

/**
 * The last entries of a manager's log, oldest first, read from disk if it is powered off. Compacted entries
 * are not included.
 */
export function raftLog(swarm: Swarm, host: string, last: number): readonly LogEntryView[] {
  const swarmId = swarmOfMachine(swarm.world, host);
  const managers = inSwarm(swarm.world, swarmId, () => readableManagers(swarm.world));
  const manager = managers.get(host);
  if (manager === undefined || last === 0) return [];
  const { log } = manager.raft;
  const running = [...managers].filter(([name]) => swarm.world.isUp(name));
  const off = [...managers].filter(([name]) => !swarm.world.isUp(name));
  const committed = committedThrough(manager, [...managers.values()]);
  const holdersAmong = (some: readonly (readonly [string, ManagerState])[], entry: Entry<EntryData>) =>
    some.filter(([, other]) => hasEntry(other, entry)).map(([name]) => name);
  return log.entries.slice(-last).map((entry) => {
    const { index, term } = entry;
    return {
      index,
      term,
      state: index <= log.applied ? 'applied' : index <= log.committed ? 'committed' : 'uncommitted',
      canBeLost: index > committed,
      holders: holdersAmong(running, entry),
      onDisk: holdersAmong(off, entry),
      changes: changesOf(manager, entry),
    };
  });
}

function hasEntry({ raft: { log } }: ManagerState, { index, term }: Entry<EntryData>): boolean {
  // What has been compacted was committed, and is in the snapshot.
  return index <= log.baseIndex || termAt(log, index) === term;
}

/** A condition may read the same entries after every event. */
const descriptions = new WeakMap<Entry<EntryData>, readonly string[]>();

export function changesOf(manager: ManagerState, entry: Entry<EntryData>): readonly string[] {
  if (entry.kind === 'configuration') {
    const { operations = [], context = null } = entry.change ?? {};
    return operations.map((operation) => describeOperation(manager, operation, context));
  }
  if (entry.data === null) return ['(empty entry of a new leader)'];
  const changes = descriptions.get(entry) ?? Object.freeze(actionsOf(entry).map(describeAction));
  descriptions.set(entry, changes);
  return changes;
}

function describeOperation(
  { members, raft }: ManagerState,
  { type, id }: Operation,
  context: EntryData | null,
): string {
  const name = memberIn(context)?.host ?? members.get(id)?.host ?? formerMember(raft.log.entries, id);
  switch (type) {
    case 'add-voter':
      return `raft: ${name} joins`;
    case 'add-learner':
      return `raft: ${name} joins as a learner`;
    case 'remove':
      return `raft: ${name} leaves`;
    case 'update':
      return `raft: ${name} has another address`;
  }
}

/** Finds a removed member's name in the entry that added it, unless that entry has been compacted. */
export function formerMember(entries: readonly Entry<EntryData>[], id: number): string {
  for (const entry of entries) {
    const member = entry.kind === 'configuration' ? memberIn(entry.change?.context ?? null) : undefined;
    if (member?.raftId === id) return member.host;
  }
  return `member ${id}`;
}

function memberIn(data: EntryData | null): Member | undefined {
  return data?.kind === 'member' ? data.member : undefined;
}
