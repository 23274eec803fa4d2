// Explains votes that elect nobody: split votes, and refusals with their reasons.

import type { VoteRefusal } from '../../../simulation/manager/context.ts';
import { minute } from '../../../simulation/model/duration.ts';
import { msg } from '../catalogue/message.ts';
import { type ChainLink, type CitedRule, type Draft, sourceRule } from '../draft.ts';
import { chainOf, maxLinks } from '../explanation.ts';
import { lastDisruption } from '../origins/disruptions.ts';
import { linkAt, rootLink } from '../origins/links.ts';
import { timerOrigin } from '../origins/origins.ts';
import { list } from '../phrases.ts';
import type { Event, Note, RunRecord } from '../record.ts';
import { raftNotes, rootBefore } from './raft-facts.ts';

type Split = RunRecord['splitVotes'][number];

interface Refusal extends Note {
  readonly note: Extract<Note['note'], { readonly kind: 'raft.refused' }>;
}

function refusalsOf({ notes }: RunRecord): readonly Refusal[] {
  return notes.filter((each): each is Refusal => each.note.kind === 'raft.refused');
}

/** The last split vote after event `after`, up to event `until`. */
export function splitBetween(record: RunRecord, after: number, until: number): Split | undefined {
  return record.splitVotes.findLast(({ seq }) => record.isBefore(after, seq) && !record.isBefore(until, seq));
}

/**
 * Adds to a chain what stood in the way of an election between two events: the user's interventions, a split vote
 * and, if there is room, a refusal.
 */
export function withContest(
  record: RunRecord,
  chain: readonly ChainLink[],
  after: number,
  until: number,
): readonly ChainLink[] {
  const split = splitBetween(record, after, until);
  const refusals = refusalsOf(record).filter(
    ({ seq }) => record.isBefore(after, seq) && !record.isBefore(until, seq),
  );
  // Of all reasons, an old log says most about who could win.
  const refusal = refusals.findLast(({ note }) => note.refusal.reason === 'old log') ?? refusals.at(-1);
  const actions = interventions(record, after, record.eventOf(until));
  if (refusal === undefined && split === undefined && actions.length === 0) return chain;
  const routine = ['lastLeaderContact', 'electionStarts'];
  const links = chainOf([
    ...chain.filter(({ sentence }) => !routine.includes(sentence.id)),
    ...actions,
    ...(split ? [splitLink(split)] : []),
  ]);
  return refusal && links.length < maxLinks ? chainOf([...links, refusalLink(refusal)]) : links;
}

/** `lab timeout`, `lab drop` and `lab delay` after event `after`, in the minute before `until`. */
function interventions(record: RunRecord, after: number, until: Event): readonly ChainLink[] {
  return record.events
    .filter(
      ({ body: { kind }, seq, at }) =>
        (kind === 'node.election-timeout' || kind === 'drop' || kind === 'delay') &&
        until.at - at <= minute &&
        record.isBefore(after, seq) &&
        !record.isBefore(until.seq, seq),
    )
    .map((event) => rootLink(record, event));
}

/** Explains the last split vote, unless an election has been won since. */
export function explainOpenSplit(record: RunRecord, subject: string): Draft | undefined {
  const won = raftNotes(record, 'raft.elected').at(-1);
  const split = splitBetween(record, won?.seq ?? 0, record.last.seq);
  if (split === undefined) return undefined;
  const names = split.candidates.map(({ name }) => name);
  return {
    subject,
    line: msg('voteIsSplit', split.term, list(names, 3)),
    chain: withContest(record, campaignCause(record, split.seq), won?.seq ?? 0, split.seq),
    rule: oneVote,
  };
}

/** Explains the last vote that was refused; undefined if there is none. */
export function explainRefusal(record: RunRecord): Draft | undefined {
  const refusal = refusalsOf(record).at(-1);
  if (refusal === undefined) return undefined;
  const { host, seq, note } = refusal;
  const { candidate, term } = note;
  return {
    subject: 'vote',
    line: msg('voteRefused', host, candidate, term, msg('refusalInBrief', note.refusal.reason)),
    chain: chainOf([...campaignCause(record, seq), refusalLink(refusal)]),
    rule: rules[note.refusal.reason],
  };
}

/** The reason for the refusal that `host` made last, up to event `seq`. */
export function refusalBefore(
  record: RunRecord,
  host: string,
  candidate: string,
  seq: number,
): readonly ChainLink[] {
  const refusal = refusalsOf(record).findLast(
    (each) => each.host === host && each.note.candidate === candidate && !record.isBefore(seq, each.seq),
  );
  return refusal ? [refusalLink(refusal)] : [];
}

/** Why the campaign began that event `seq` belongs to. */
function campaignCause(record: RunRecord, seq: number): readonly ChainLink[] {
  const start = rootBefore(record, seq);
  const leader = raftNotes(record, 'raft.elected').findLast((won) => record.isBefore(won.seq, seq));
  const loss = leader && lastDisruption(record, leader.host, seq);
  if (start.cause === 0) return [...(loss ? [loss.link] : []), rootLink(record, start)];
  return loss ? [loss.link] : timerOrigin(record, start);
}

const oneVote: CitedRule = sourceRule('R-R61', msg('ruleOneVote'));

const rules: Readonly<Record<VoteRefusal['reason'], CitedRule>> = {
  voted: oneVote,
  'has leader': oneVote,
  'old log': sourceRule('R-R62', msg('ruleUpToDate')),
  lease: sourceRule('R-R58', msg('ruleLease')),
  'later term': sourceRule('R-R59', msg('ruleOldTerm')),
};

function splitLink(split: Split): ChainLink {
  const { term, candidates, needed } = split;
  const votes = candidates.map((each) => each.votes).join(':');
  const names = candidates.map(({ name }) => name);
  return linkAt(split, names[0] ?? '', msg('splitTheVote', list(names, 3), term, votes, needed), {
    term,
    needed,
  });
}

function refusalLink(refused: Refusal): ChainLink {
  const { host } = refused;
  const { candidate, term, refusal } = refused.note;
  return linkAt(refused, host, msg('refusesVote', host, candidate, term, refusal), { term });
}
