// Raft's messages and decisions in English, for the story, explanations, `lab` commands and the page.

import type { LogEnd, VoteRefusal } from '../../../simulation/manager/context.ts';
import { joinWords } from '../../base/wording.ts';
import type { RaftMessageFields, SplitVote } from '../view-model/view-model.ts';
import type { DiscardedEntries } from './entry-summary.ts';

/** Such as `term 3, entries 20 to 21 after 19 of term 2, commit 19`. */
export function fieldsText(fields: RaftMessageFields): string {
  return [`term ${fields.term}`, ...details(fields)].join(', ');
}

function details(fields: RaftMessageFields): readonly string[] {
  switch (fields.type) {
    case 'vote-request':
      return [`log ends at ${fields.index} of term ${fields.indexTerm}`];
    case 'vote-response':
      return [fields.isAccepted ? 'granted' : 'refused'];
    case 'append': {
      const { index, indexTerm, entries, commit } = fields;
      const what = entries === 0 ? 'no entries' : entryRange(index + 1, index + entries);
      return [`${what} after ${index} of term ${indexTerm}`, `commit ${commit}`];
    }
    case 'append-response':
      // A manager answers a leader of an earlier term in this way (R-R59).
      if (fields.isAccepted && fields.index === 0) return ['the leader is out of date'];
      return [fields.isAccepted ? `accepted up to ${fields.index}` : `rejected: no match at ${fields.index}`];
    case 'heartbeat':
      return [`commit ${fields.commit}`];
    case 'snapshot':
      return [`up to ${fields.index} of term ${fields.indexTerm}`];
    default:
      return [];
  }
}

export function entryRange(first: number, last: number): string {
  return first === last ? `entry ${first}` : `entries ${first} to ${last}`;
}

/** What a voter does with a request, and why. The voter is the subject. */
export function refusalText(voter: string, candidate: string, term: number, refusal: VoteRefusal): string {
  return `${refusalAction(candidate, term, refusal)}: ${refusalReason(voter, candidate, refusal)}`;
}

/** Whether the voter sends no response. */
export function isIgnored({ reason }: VoteRefusal): boolean {
  return reason === 'lease' || reason === 'later term';
}

export function refusalAction(candidate: string, term: number, refusal: VoteRefusal): string {
  const what = isIgnored(refusal)
    ? `ignores the vote request of ${candidate}`
    : `refuses ${candidate} its vote`;
  return `${what} in term ${term}`;
}

export function refusalReason(voter: string, candidate: string, refusal: VoteRefusal): string {
  const end = ({ index, term }: LogEnd): string => `entry ${index} of term ${term}`;
  switch (refusal.reason) {
    case 'voted':
      return `it has voted for ${refusal.for === voter ? 'itself' : refusal.for}`;
    case 'old log':
      return `the log of ${candidate} ends at ${end(refusal.candidate)}, its own at ${end(refusal.own)}`;
    case 'has leader':
      return `${refusal.leader} has won that term`;
    case 'lease':
      return refusal.leader === voter
        ? 'it still leads'
        : `it heard from ${refusal.leader} less than ${refusal.seconds} s ago`;
    case 'later term':
      return `it is already in term ${refusal.term}`;
  }
}

/** Such as `manager2 has 1 and manager3 has 1 of the 2 votes needed`. */
export function votesText({ candidates, needed }: SplitVote): string {
  const shares = candidates.map(({ name, votes }) => `${name} has ${votes}`);
  return `${joinWords(shares)} of the ${needed} votes needed`;
}

/** What a manager does with entries that conflict with the leader's. The manager is the subject. */
export function discardText(entries: DiscardedEntries, leader: string): string {
  const { commands, text } = entries;
  if (commands.length === 0) return discardClause(entries, leader, ` (${text})`);
  return `${discardClause(entries, leader)}, so "${commands.join('", "')}" never takes effect`;
}

export function discardClause(
  { first, last, term }: Pick<DiscardedEntries, 'first' | 'last' | 'term'>,
  leader: string,
  origin = '',
): string {
  return `discards ${entryRange(first, last)} of term ${term}${origin}: the leader ${leader} has another log`;
}
