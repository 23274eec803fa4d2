// Passes a message to Raft, and tells observers what no state shows afterwards: why a vote was refused, and which
// entries were discarded.

import { type Entry, lastIndex, NONE, step, termAt } from '../raft/index.ts';
import { lastTerm } from '../raft/log.ts';
import type { ManagerContext, VoteRefusal } from './context.ts';
import type { EntryData, RaftMessage } from './peer.ts';
import { raftEnvironment } from './raft-environment.ts';
import type { ManagerState } from './state.ts';

type VoteRequest = Extract<RaftMessage, { readonly kind: 'vote' }>;

export function stepAndReport(context: ManagerContext, manager: ManagerState, message: RaftMessage): void {
  const { raft } = manager;
  const endangered = endangeredBy(message, manager);
  step(raft, raftEnvironment(context), message);
  if (message.kind === 'vote' && !message.preVote) {
    const refusal = refusalOf(manager, message);
    const candidate = hostOf(manager, message.from);
    if (refusal !== undefined) context.note({ kind: 'raft.refused', candidate, term: message.term, refusal });
  }
  if (endangered === undefined) return;
  const entries = endangered.filter(({ index, term }) => termAt(raft.log, index) !== term);
  if (entries.length === 0) return;
  context.note({
    kind: 'raft.discarded',
    entries,
    leader: hostOf(manager, message.from),
    term: message.term,
  });
}

/** The entries that an append may overwrite; undefined if there are none. */
function endangeredBy(
  message: RaftMessage,
  { raft: { log } }: ManagerState,
): readonly Entry<EntryData>[] | undefined {
  if (message.kind !== 'append') return undefined;
  const kept = Math.max(message.previousIndex, log.committed);
  return kept < lastIndex(log) ? log.entries.slice(kept - log.baseIndex) : undefined;
}

/** Read from the state after the request was handled; undefined if the vote was granted. */
function refusalOf(manager: ManagerState, request: VoteRequest): VoteRefusal | undefined {
  const { term, vote, leader, log } = manager.raft;
  if (term > request.term) return { reason: 'later term', term };
  if (term < request.term)
    return { reason: 'lease', leader: hostOf(manager, leader), seconds: manager.raft.config.electionTimeout };
  if (vote !== NONE && vote !== request.from) return { reason: 'voted', for: hostOf(manager, vote) };
  if (vote === request.from) return undefined;
  if (leader !== NONE) return { reason: 'has leader', leader: hostOf(manager, leader) };
  return {
    reason: 'old log',
    own: { index: lastIndex(log), term: lastTerm(log) },
    candidate: { index: request.lastIndex, term: request.lastTerm },
  };
}

function hostOf({ members }: ManagerState, raftId: number): string {
  return members.get(raftId)?.host ?? `member ${raftId}`;
}
