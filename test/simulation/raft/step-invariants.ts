// Invariants on a leader's progress, on commits and on whom a node follows. They can only be checked during a
// run: after every handled message and every finished round. They complement checker.ts, which checks between
// the actions of a run.

import {
  type Configuration,
  lastIndex,
  NONE,
  type Role,
  termAt,
  UNKNOWN_TERM,
} from '../../../src/simulation/raft/index.ts';
import { assertHolds } from './checker.ts';
import type { Cluster, Disk, Packet, Raft } from './cluster.ts';

interface NodeSummary {
  readonly raft: Raft;
  readonly term: number;
  readonly role: Role;
  readonly committed: number;
  readonly configuration: Configuration;
  /** The lease of a live leader makes the node ignore campaigns that this leader did not request (R-R58). */
  readonly leased: boolean;
  /** A committed membership change is not applied yet. */
  readonly changing: boolean;
}

/** Makes the cluster throw at the first violated invariant. */
export function watchInvariants(cluster: Cluster): void {
  /** By term, as far as a leader was seen. */
  const leaders = new Map<number, number>();
  const watched = (id: number, act: () => void, message?: Packet): void => {
    const before = summarize(cluster.raft(id));
    act();
    if (message !== undefined) checkHandling(before, message);
    checkNode(cluster, before);
    checkLeader(leaders, before.raft);
  };
  const { receive, finish } = cluster;
  cluster.receive = (message) => watched(message.to, () => receive.call(cluster, message), message);
  cluster.finish = (id) => watched(id, () => finish.call(cluster, id));
}

function summarize(raft: Raft): NodeSummary {
  const { term, role, log, config, configuration } = raft;
  const { committed, applied } = log;
  const leased = config.checkQuorum && raft.leader !== NONE && raft.electionElapsed < config.electionTimeout;
  const changing = log.entries.some(
    ({ kind, index }) => kind === 'configuration' && index > applied && index <= committed,
  );
  return { raft, term, role, committed, configuration, leased, changing };
}

/** Checks for state changes that a message must not cause. */
function checkHandling({ raft, term, role, leased, changing }: NodeSummary, message: Packet): void {
  // I-20.
  const ordered = message.kind === 'vote' && message.transfer;
  const deposed = message.kind === 'vote' && !ordered && leased && raft.term > term;
  assertHolds(!deposed, `node ${raft.id} followed candidate ${message.from} though its leader lives`);
  // I-25.
  const stands = role === 'follower' && (raft.role === 'candidate' || raft.role === 'pre-candidate');
  assertHolds(
    !stands || !changing,
    `node ${raft.id} stands for election before a change of the members is applied`,
  );
}

/** I-23: the leader that a node follows has been seen to lead its term. */
function checkLeader(leaders: Map<number, number>, { id, role, term, leader }: Raft): void {
  if (role === 'leader') leaders.set(term, id);
  const known = leader === NONE || leaders.get(term) === leader;
  assertHolds(known, `${role} ${id} takes ${leader} for the leader of term ${term}`);
}

function checkNode(cluster: Cluster, before: NodeSummary): void {
  const { raft } = before;
  checkPendingChanges(cluster, raft);
  if (raft.role !== 'leader') return;
  checkProgress(raft);
  checkMatches(cluster, raft);
  if (before.role === 'leader' && before.term === raft.term && raft.log.committed > before.committed) {
    checkCommit(cluster, raft, [before.configuration, raft.configuration]);
  }
}

/** I-13. */
function checkProgress({ id, progress, log }: Raft): void {
  for (const member of progress) {
    const { match, next, state } = member;
    const inOrder = match < next && (next <= lastIndex(log) + 1 || state === 'snapshot');
    assertHolds(
      member.id === id || inOrder,
      `leader ${id} knows ${match} of member ${member.id} and continues at ${next}`,
    );
  }
}

/** I-12: a member has on its disk everything that the leader believes it has. */
function checkMatches(cluster: Cluster, leader: Raft): void {
  for (const { id, match } of leader.progress) {
    const term = termAt(leader.log, match);
    if (match === 0 || term === UNKNOWN_TERM) continue;
    const { raft, durable } = cluster.host(id);
    // One that has moved on to a later term may have lost what was never committed.
    if (raft.term > leader.term) continue;
    const held = raft.log.baseIndex >= match || termAt(raft.log, match) === term;
    assertHolds(held, `member ${id} has not the entry ${match} that leader ${leader.id} believes it has`);
    assertHolds(
      savedTerm(durable, match) === term,
      `member ${id} has acknowledged entry ${match} without saving it`,
    );
  }
}

/**
 * The term at an index on a disk, approximated for entries that a snapshot covers; undefined if the entry is
 * missing.
 */
function savedTerm({ snapshot, entries }: Disk, index: number): number | undefined {
  const found = entries.find((entry) => entry.index === index);
  if (found !== undefined) return found.term;
  return snapshot !== null && snapshot.index >= index ? snapshot.term : undefined;
}

/** I-11: only entries of the own term are counted, and a majority has them on disk. */
function checkCommit(cluster: Cluster, leader: Raft, configurations: readonly Configuration[]): void {
  const { committed } = leader.log;
  const term = termAt(leader.log, committed);
  assertHolds(
    term === leader.term,
    `leader ${leader.id} of term ${leader.term} counted the copies of entry ${committed} of term ${term}`,
  );
  const saved = (ids: readonly number[]): boolean =>
    2 * ids.filter((id) => savedTerm(cluster.host(id).durable, committed) !== undefined).length > ids.length;
  // The change of the members may have been applied just before or just after.
  const agreed = configurations.some(
    ({ voters, outgoing }) => saved(voters) && (outgoing.length === 0 || saved(outgoing)),
  );
  assertHolds(agreed, `leader ${leader.id} committed entry ${committed}, which no majority has saved`);
}

/** I-16: one membership change at a time. */
function checkPendingChanges({ hosts }: Cluster, { id, log }: Raft): void {
  const committed = Math.max(...hosts.map(({ raft }) => raft.log.committed));
  const pending = log.entries.filter(({ index, kind }) => kind === 'configuration' && index > committed);
  assertHolds(pending.length <= 1, `the log of ${id} holds ${pending.length} uncommitted membership changes`);
}
