// A readable view of a manager's Raft log: what each entry changes, and which managers store it. It reads the
// memory of all running managers, and the disks of those that are powered off.

import type { Swarm } from '../../../simulation/cluster/swarm.ts';
import type { SwarmWorld } from '../../../simulation/cluster/types.ts';
import type { EntryData } from '../../../simulation/manager/peer.ts';
import type { ManagerState } from '../../../simulation/manager/state.ts';
import type { Member } from '../../../simulation/model/calls.ts';
import { type Entry, type Operation, termAt } from '../../../simulation/raft/index.ts';
import { describeAction } from '../../../simulation/store/describe.ts';
import { committedThrough } from './commitment.ts';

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
  const managers = readableManagers(swarm.world);
  const manager = managers.get(host);
  if (manager === undefined || last === 0) return [];
  const { log } = manager.raft;
  const off = [...managers].filter(([name]) => !swarm.world.isUp(name));
  const committed = committedThrough(manager, [...managers.values()]);
  const holdersAmong = (some: readonly (readonly [string, ManagerState])[], entry: Entry<EntryData>) =>
    some.flatMap(([name, other]) => (hasEntry(other, entry) ? [name] : []));
  return log.entries.slice(-last).map((entry) => {
    const { index, term } = entry;
    return {
      index,
      term,
      state: index <= log.applied ? 'applied' : index <= log.committed ? 'committed' : 'uncommitted',
      canBeLost: index > committed,
      holders: holdersAmong(swarm.managers(), entry),
      onDisk: holdersAmong(off, entry),
      changes: changesOf(manager, entry),
    };
  });
}

/** The managers that run, and those that are on the disks of machines without power, by machine. */
export function readableManagers(world: SwarmWorld): ReadonlyMap<string, ManagerState> {
  return new Map(
    world.hostNames().flatMap((host) => {
      const state = world.stateOf(host);
      const running = state?.role === 'node' && state.manager?.expelled === false ? state.manager : undefined;
      const manager = running ?? managerOnDisk({ world }, host);
      return manager === undefined ? [] : [[host, manager] as const];
    }),
  );
}

/** Recovers the state of a powered-off manager by restarting it in a fork of the world. */
export function managerOnDisk({ world }: Pick<Swarm, 'world'>, host: string): ManagerState | undefined {
  if (world.isUp(host)) return undefined;
  const copy = world.fork();
  copy.inject({ kind: 'fault', fault: { kind: 'restart', host } });
  copy.runUntil(copy.now);
  const state = copy.stateOf(host);
  return state?.role === 'node' ? state.manager : undefined;
}

function hasEntry({ raft: { log } }: ManagerState, { index, term }: Entry<EntryData>): boolean {
  // What has been compacted was committed, and is in the snapshot.
  return index <= log.baseIndex || termAt(log, index) === term;
}

function changesOf(manager: ManagerState, entry: Entry<EntryData>): readonly string[] {
  if (entry.kind === 'configuration') {
    const { operations = [], context = null } = entry.change ?? {};
    return operations.map((operation) => describeOperation(manager, operation, context));
  }
  if (entry.data === null) return ['(empty entry of a new leader)'];
  return entry.data.kind === 'transaction' ? entry.data.actions.map(describeAction) : [];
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
function formerMember(entries: readonly Entry<EntryData>[], id: number): string {
  for (const entry of entries) {
    const member = entry.kind === 'configuration' ? memberIn(entry.change?.context ?? null) : undefined;
    if (member?.raftId === id) return member.host;
  }
  return `member ${id}`;
}

function memberIn(data: EntryData | null): Member | undefined {
  return data?.kind === 'member' ? data.member : undefined;
}
