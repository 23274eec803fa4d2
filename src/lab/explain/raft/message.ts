// Explains a message between two machines: what it means and what caused it.

import type { FlightKind } from '../../observe/view-model/view-model.ts';
import { type Message, msg } from '../catalogue/message.ts';
import { type ChainLink, type CitedRule, type Draft, sourceRule } from '../draft.ts';
import { chainOf } from '../explanation.ts';
import { messageKind } from '../message-kind.ts';
import { lastDisruption } from '../origins/disruptions.ts';
import { linkAt } from '../origins/links.ts';
import { originLinks, timerOrigin } from '../origins/origins.ts';
import { isTrigger } from '../origins/root.ts';
import { duration } from '../phrases.ts';
import type { Event, RunRecord } from '../record.ts';
import { lastHeard, raftNotes, ticksOn, timeoutRange } from './raft-facts.ts';
import { refusalBefore } from './votes.ts';

/** Identifies a message. `sent` is the sequence number of the event that sent it. */
export interface SentMessage {
  readonly kind: FlightKind;
  readonly sent: number;
  readonly to: string;
}

export function explainMessage(record: RunRecord, { kind, sent, to }: SentMessage): Draft | undefined {
  const event = record.events.find(({ seq }) => seq === sent);
  if (event === undefined) return undefined;
  const from = event.to;
  const { line, rule } = meanings[kind](from, to, record);
  return {
    subject: `message from ${from} to ${to}`,
    line,
    chain: chainOf([
      ...electionLinks(record, kind, event),
      ...causesBefore(record, event),
      ...(kind === 'no' ? refusalBefore(record, from, to, event.seq) : []),
      linkAt(event, from, line),
    ]),
    ...(rule && { rule }),
  };
}

/** For a message that only leaders send, the election that the sender won. */
function electionLinks(record: RunRecord, kind: FlightKind, event: Event): readonly ChainLink[] {
  const from = event.to;
  if (kind === 'heartbeat' || kind === 'entries' || kind === 'snapshot') {
    const won = raftNotes(record, 'raft.elected').findLast(
      ({ host, seq }) => host === from && !record.isBefore(event.seq, seq),
    );
    if (won === undefined) return [];
    const sentence = msg('electionWon', from, won.term);
    return [linkAt(won, from, sentence, { term: won.term })];
  }
  return [];
}

/** The root of a chain of messages. A tick that starts a campaign gets its own cause: no leader was heard. */
function rootLinks(record: RunRecord, event: Event): readonly ChainLink[] {
  // A manager whose election timer expires picks its next timeout on the same tick.
  const isCampaign =
    event.body.kind === 'manager.tick' &&
    record.draws.some(({ seq, stream }) => seq === event.seq && stream === `election/${event.to}`);
  const heard = isCampaign ? lastHeard(record, event.to, event) : undefined;
  if (heard === undefined) return originLinks(record, event);
  const silence = lastDisruption(record, heard.from, event.seq);
  const silent = event.at - heard.at;
  return [
    ...(silence === undefined ? timerOrigin(record, event) : [silence.link]),
    linkAt(event, event.to, msg('electionTimeoutExpires', event.to, duration(silent)), { silent }),
  ];
}

/** The messages that led to an event, back to a command, a fault or a timer. */
function causesBefore(record: RunRecord, event: Event): readonly ChainLink[] {
  const links: ChainLink[] = [];
  for (let at = event; ; at = record.eventOf(at.cause)) {
    if (isTrigger(at) || at.cause === 0) return [...rootLinks(record, at), ...links.reverse()];
    if (at.kind !== 'message' || at.from === at.to) continue;
    const kind = messageKind(at.body);
    if (kind === 'other') continue;
    const { line } = meanings[kind](at.from, at.to, record);
    links.push(linkAt(at, at.from, line));
  }
}

export function isMessageKind(text: string): text is FlightKind {
  return Object.hasOwn(meanings, text);
}

interface Meaning {
  readonly line: Message;
  readonly rule?: CitedRule;
}

const meanings: Readonly<Record<FlightKind, (from: string, to: string, record: RunRecord) => Meaning>> = {
  heartbeat: (from, to, record) => ({
    line: msg('sendsHeartbeat', from, to),
    rule: sourceRule(
      'R-R2',
      msg('ruleLeaderHeartbeat', ticksOn(record, from).heartbeatTick, ...timeoutRange(record, [to])),
    ),
  }),
  'heartbeat-answer': (from, to) => ({
    line: msg('acknowledgesHeartbeat', from, to),
    rule: sourceRule('R-R4', msg('ruleCheckQuorum')),
  }),
  entries: (from, to) => ({
    line: msg('sendsEntries', from, to),
    rule: sourceRule('R-R84', msg('ruleCommit')),
  }),
  'entries-taken': (from, to) => ({
    line: msg('acknowledgesEntries', from, to),
    rule: sourceRule('R-R84', msg('ruleCommit')),
  }),
  'entries-refused': (from, to) => ({
    line: msg('rejectsEntries', from, to),
  }),
  'vote?': (from, to) => ({
    line: msg('requestsVote', from, to),
    rule: sourceRule('R-R55', msg('ruleRequestVote')),
  }),
  yes: (from, to) => ({
    line: msg('grantsVote', from, to),
    rule: sourceRule('R-R61', msg('ruleOneVote')),
  }),
  no: (from, to) => ({
    line: msg('deniesVote', from, to),
    rule: sourceRule('R-R61', msg('ruleOneVote')),
  }),
  snapshot: (from, to) => ({
    line: msg('sendsSnapshot', from, to),
  }),
  tasks: (from, to) => ({
    line: msg('sendsAssignments', from, to),
  }),
  report: (from, to) => ({
    line: msg('sendsReport', from, to),
  }),
  other: (from, to) => ({
    line: msg('sendsMessage', from, to),
  }),
};
