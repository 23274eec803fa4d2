// The main loop of a manager. It processes each Raft round (`Ready`) in SwarmKit's order (R-R17): save, send,
// restore, lose leadership, apply, snapshot, announce, advance. A round that must be durable waits for the
// disk, while Raft steps further messages.

import { defaultClusterSpec } from '../model/defaults.ts';
import {
  advance,
  applyConfigurationChange,
  type ConfigurationEntry,
  campaign,
  compact,
  type Entry,
  hasReady,
  keepSnapshot,
  lastIndex,
  type Ready,
  type Snapshot,
  takeReady,
} from '../raft/index.ts';
import { assert } from '../sim/assert.ts';
import { apply, hashStore, restore, snapshot as snapshotStore } from '../store/store.ts';
import type { ManagerContext } from './context.ts';
import { maxLeakingLeadership } from './dispatcher/leak.ts';
import {
  endLeadership,
  notifyMembersChanged,
  notifyStoreChanges,
  runWriter,
  startLeadership,
  transactionApplied,
} from './leadership.ts';
import { memberChanged } from './membership/join.ts';
import type { EntryData, SnapshotData } from './peer.ts';
import { connect, disconnect, sendToPeer } from './peers.ts';
import { raftEnvironment } from './raft-environment.ts';
import type { ManagerState } from './state.ts';
import { writeRound, writeSnapshot } from './storage.ts';

/**
 * Runs everything that can run now: the writer's jobs, and rounds up to the first that waits for the disk.
 */
export function runRounds(context: ManagerContext, manager: ManagerState): void {
  for (;;) {
    runWriter(context, manager);
    if (manager.expelled || manager.round !== undefined || !hasReady(manager.raft)) return;
    const round = takeReady(manager.raft, raftEnvironment(context));
    writeRound(context, round);
    manager.round = round;
    // A round that only advances the commit index is written without a sync (R-R13).
    if (round.mustSync || round.snapshot !== null) {
      context.sync({ kind: 'manager.saved', life: manager.life });
      return;
    }
    finishRound(context, manager, round);
  }
}

/** Finishes the round that waited for the disk. */
export function roundSaved(context: ManagerContext, manager: ManagerState): void {
  assert(manager.round !== undefined, 'only a round in progress is saved');
  finishRound(context, manager, manager.round);
}

function finishRound(
  context: ManagerContext,
  manager: ManagerState,
  round: Ready<EntryData, SnapshotData>,
): void {
  const { raft } = manager;
  for (const message of round.messages)
    sendToPeer(context, manager, withCurrentConfiguration(manager, message));
  if (round.snapshot !== null) installSnapshot(context, manager, round.snapshot);
  if (round.softState !== null) handleRoleChange(context, manager);
  reportCampaign(context, manager, round);
  for (const entry of round.committedEntries) {
    applyEntry(context, manager, entry);
    if (manager.expelled) return;
  }
  manager.round = undefined;
  advance(raft, raftEnvironment(context));
  maybeSnapshot(context, manager);
  maybeAnnounce(context, manager);
}

/**
 * A snapshot message contains the sender's current configuration, not the one at the snapshot's index
 * (R-R21).
 */
function withCurrentConfiguration(
  { raft }: ManagerState,
  message: Ready<EntryData, SnapshotData>['messages'][number],
): Ready<EntryData, SnapshotData>['messages'][number] {
  if (message.kind !== 'snapshot') return message;
  return { ...message, snapshot: { ...message.snapshot, configuration: raft.configuration } };
}

/**
 * Ends a lost leadership before the round's entries are applied. An entry that was proposed here and is
 * committed now is then applied like any other (R-R18).
 */
function handleRoleChange(context: ManagerContext, manager: ManagerState): void {
  const { raft } = manager;
  if (raft.role === 'leader') {
    if (manager.elected) return;
    context.note({ kind: 'raft.elected', term: raft.term });
    manager.elected = true;
    manager.electedAt = context.now();
    return;
  }
  if (manager.elected) context.note({ kind: 'raft.deposed', term: raft.term });
  endLeadership(context, manager);
  const { electedAt } = manager;
  if (electedAt !== undefined && context.now() - electedAt <= maxLeakingLeadership)
    manager.brieflyLedAt = context.now();
  manager.elected = false;
  manager.electedAt = undefined;
}

/**
 * Reports a campaign to observers. A node that campaigns again keeps its role, so the campaign is detected by
 * its vote requests; on a node without peers it is detected by the new role.
 */
function reportCampaign(
  context: ManagerContext,
  { raft }: ManagerState,
  { softState, messages }: Ready<EntryData, SnapshotData>,
): void {
  const preVote = raft.role === 'pre-candidate';
  if (!preVote && raft.role !== 'candidate') return;
  if (softState === null && !messages.some(({ kind }) => kind === 'vote')) return;
  context.note({ kind: 'raft.campaign', term: preVote ? raft.term + 1 : raft.term, preVote });
}

function applyEntry(context: ManagerContext, manager: ManagerState, entry: Entry<EntryData>): void {
  if (entry.kind === 'configuration') {
    applyMemberChange(context, manager, entry);
    return;
  }
  const { data } = entry;
  if (data === null) {
    manager.store.version = entry.index;
    return;
  }
  assert(data.kind === 'transaction', 'member data appears only in a configuration change');
  const events = apply(manager.store, data.actions, { version: entry.index });
  context.mix(hashStore(manager.store));
  if (manager.leadership === undefined) return;
  if (context.watched) context.note({ kind: 'store.changed', index: entry.index, events });
  notifyStoreChanges(context, manager, events);
  if (data.by === manager.self.raftId) transactionApplied(context, manager, data.request);
}

/** Updates the member list after a configuration change (R-R125). */
function applyMemberChange(
  context: ManagerContext,
  manager: ManagerState,
  entry: ConfigurationEntry<EntryData>,
): void {
  const { raft } = manager;
  manager.store.version = entry.index;
  applyConfigurationChange(raft, raftEnvironment(context), entry.change);
  const payload = entry.change?.context;
  for (const { type, id } of entry.change?.operations ?? []) {
    if (type === 'remove') {
      const member = manager.members.get(id);
      manager.removed.add(id);
      // If it was the leader, an election would be rejected until this entry counts as applied (R-R127).
      disconnect(manager, id);
      if (member !== undefined && manager.leadership !== undefined) {
        context.note({ kind: 'raft.member', change: 'removed', host: member.host });
      }
      if (id === manager.self.raftId) expel(context, manager);
    } else if (payload?.kind === 'member' && !manager.removed.has(id)) {
      connect(manager, payload.member);
      if (type !== 'update' && manager.leadership !== undefined) {
        context.note({ kind: 'raft.member', change: 'added', host: payload.member.host });
      }
    }
    memberChanged(context, manager, id);
  }
  notifyMembersChanged(context, manager);
}

/** Stops the manager permanently, because it is no longer a member (R-R44). */
export function expel(context: ManagerContext, manager: ManagerState): void {
  manager.expelled = true;
  endLeadership(context, manager);
}

/** Replaces the store and the member list by what the snapshot contains (R-R104). */
function installSnapshot(
  context: ManagerContext,
  manager: ManagerState,
  { data }: Snapshot<SnapshotData>,
): void {
  restore(manager.store, data.store);
  context.mix(hashStore(manager.store));
  const listed = new Set(data.members.map(({ raftId }) => raftId));
  for (const raftId of [...manager.members.keys()]) if (!listed.has(raftId)) disconnect(manager, raftId);
  for (const member of data.members) connect(manager, member);
  for (const raftId of data.removed) manager.removed.add(raftId);
  manager.snapshotIndex = data.store.version;
}

/**
 * Takes a snapshot after a number of applied entries and compacts the log; some entries are kept for slow
 * followers (R-R6, R-R20).
 */
function maybeSnapshot(context: ManagerContext, manager: ManagerState): void {
  const { raft, store } = manager;
  const cluster = store.tables.cluster.values().next().value;
  // The defaults apply until there is a cluster record (R-R6).
  const interval = (cluster?.spec ?? defaultClusterSpec).snapshotInterval;
  const { applied } = raft.log;
  if (interval === 0 || applied - manager.snapshotIndex < interval) return;
  // A snapshot that arrived while the round was being saved has replaced the log already and will replace the
  // store.
  if (raft.log.receivedSnapshot !== null) return;
  const at = raft.log.entries[applied - raft.log.baseIndex - 1];
  assert(at !== undefined, 'an applied entry is still in the log when a snapshot is taken');
  const snapshot: Snapshot<SnapshotData> = {
    index: applied,
    term: at.term,
    configuration: raft.configuration,
    data: {
      store: snapshotStore(store),
      members: [...manager.members.values()],
      removed: [...manager.removed],
    },
  };
  keepSnapshot(raft, snapshot);
  const { term, vote, commit } = raft.handedOut;
  const saved = raft.log.entries.filter(({ index }) => index > applied && index <= raft.log.saving);
  writeSnapshot(context, snapshot, saved, { term, vote, commit });
  manager.snapshotIndex = applied;
  const kept = (cluster?.spec ?? defaultClusterSpec).logEntriesForSlowFollowers;
  // After a restart the log begins at its snapshot, so it may already be compacted beyond this index.
  if (applied - kept > raft.log.baseIndex) compact(raft, applied - kept);
}

/**
 * Starts the leadership once all entries of earlier terms and the leader's own empty entry are applied
 * (R-R22).
 */
function maybeAnnounce(context: ManagerContext, manager: ManagerState): void {
  const { raft } = manager;
  if (raft.role !== 'leader' || manager.leadership !== undefined) return;
  if (raft.log.applied >= lastIndex(raft.log)) startLeadership(context, manager);
}

/** Makes a manager campaign at once when it starts, if it is the only member that it knows (R-R108). */
export function campaignIfAlone(context: ManagerContext, manager: ManagerState): void {
  if (manager.members.size === 1 && manager.members.has(manager.self.raftId)) {
    campaign(manager.raft, raftEnvironment(context));
  }
}
