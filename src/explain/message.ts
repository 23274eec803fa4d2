// Explains a message between two machines: what it means and what caused it.

import type { FlightKind } from '../observe/view-model.ts';
import { lastDisruption } from './disruptions.ts';
import { chainOf, type Explanation, type ExplanationLink, type Rule, seconds } from './explanation.ts';
import { rootLink } from './links.ts';
import { messageKind } from './message-kind.ts';
import { lastHeard, raftNotes } from './raft-facts.ts';
import type { Event, RunRecord } from './record.ts';
import { rootOf } from './root.ts';

/** Identifies a message. `sent` is the sequence number of the event that sent it. */
export interface Message {
  readonly kind: FlightKind;
  readonly sent: number;
  readonly to: string;
}

export function explainMessage(record: RunRecord, { kind, sent, to }: Message): Explanation | undefined {
  const event = record.events.find(({ seq }) => seq === sent);
  if (event === undefined) return undefined;
  const from = event.to;
  const { line, next, rule } = meanings[kind](from, to);
  const silence = lastDisruption(record, to, event.seq);
  return {
    subject: `message from ${from} to ${to}`,
    line: silence === undefined ? line : `${line.slice(0, -1)}, and is not heard.`,
    chain: chainOf([
      ...electionLinks(record, kind, event),
      ...causesBefore(record, event),
      ...(silence === undefined ? [] : [silence.link]),
      { at: event.at, actor: from, sentence: line, facts: {}, event: event.seq },
    ]),
    ...(rule && { rule }),
    next: silence === undefined ? next : `Nothing: the message is lost. ${from} is not told.`,
  };
}

/** For a message that only leaders send, the election that the sender won. */
function electionLinks(record: RunRecord, kind: FlightKind, event: Event): readonly ExplanationLink[] {
  const from = event.to;
  if (kind === 'heartbeat' || kind === 'entries' || kind === 'snapshot') {
    const won = raftNotes(record, 'raft.elected').findLast(
      ({ host, seq }) => host === from && !record.isBefore(event.seq, seq),
    );
    if (won === undefined) return [];
    const sentence = `${from} wins the election of term ${won.term}.`;
    return [{ at: won.at, actor: from, sentence, facts: { term: won.term }, event: won.seq }];
  }
  return [];
}

/** The root of a chain of messages. A tick that starts a campaign gets its own cause: no leader was heard. */
function rootLinks(record: RunRecord, event: Event): readonly ExplanationLink[] {
  // A manager whose election timer expires picks its next timeout on the same tick.
  const isCampaign =
    event.body.kind === 'manager.tick' &&
    record.draws.some(({ seq, stream }) => seq === event.seq && stream === `election/${event.to}`);
  const heard = isCampaign ? lastHeard(record, event.to, event) : undefined;
  if (heard === undefined) return [rootLink(record, event)];
  const silence = lastDisruption(record, heard.from, event.seq);
  const silent = event.at - heard.at;
  return [
    ...(silence === undefined ? [] : [silence.link]),
    {
      at: event.at,
      actor: event.to,
      sentence: `The election clock of ${event.to} runs out: it has heard no leader for ${seconds(silent)}.`,
      facts: { silent },
      event: event.seq,
      root: 'timer',
    },
  ];
}

/** The messages that led to an event, back to a command, a fault or a timer. */
function causesBefore(record: RunRecord, event: Event): readonly ExplanationLink[] {
  const links: ExplanationLink[] = [];
  for (let at = event; ; at = record.eventOf(at.cause)) {
    if (rootOf(at) !== undefined || at.cause === 0) return [...rootLinks(record, at), ...links.reverse()];
    if (at.kind !== 'message' || at.from === at.to) continue;
    const kind = messageKind(at.body);
    if (kind === 'other') continue;
    const { line } = meanings[kind](at.from, at.to);
    links.push({ at: at.at, actor: at.from, sentence: line, facts: {}, event: at.seq });
  }
}

export function isMessageKind(text: string): text is FlightKind {
  return Object.hasOwn(meanings, text);
}

interface Meaning {
  readonly line: string;
  readonly next: string;
  readonly rule?: Rule;
}

function rule(reference: string, text: string): Rule {
  return { text, tag: 'src', reference };
}

const meanings: Readonly<Record<FlightKind, (from: string, to: string) => Meaning>> = {
  heartbeat: (from, to) => ({
    line: `${from} tells ${to} that it still leads.`,
    next: `The election clock of ${to} is wound up again.`,
    rule: rule(
      'R-R2',
      'A leader sends a heartbeat every second. Who hears none for 10 to 19 s asks for votes.',
    ),
  }),
  'heartbeat-answer': (from, to) => ({
    line: `${from} answers ${to}: it is there.`,
    next: `${to} goes on leading as long as more than half of the managers answer.`,
    rule: rule('R-R4', 'A leader that has heard no majority for 10 ticks of 1 s steps down.'),
  }),
  entries: (from, to) => ({
    line: `${from} sends ${to} what is new in the log.`,
    next: `${to} writes it to its disk and says so.`,
    rule: rule('R-R84', 'An entry counts when more than half of the managers have it.'),
  }),
  'entries-taken': (from, to) => ({
    line: `${from} tells ${to} that it has the entries on its disk.`,
    next: 'They count when more than half of the managers have them.',
    rule: rule('R-R84', 'An entry counts when more than half of the managers have it.'),
  }),
  'entries-refused': (from, to) => ({
    line: `${from} tells ${to} that its log does not go so far.`,
    next: `${to} sends it what is missing.`,
  }),
  'vote?': (from, to) => ({
    line: `${from} asks ${to} for its vote.`,
    next: 'With more than half of all votes it leads.',
    rule: rule('R-R55', 'A candidate asks every voter for its vote and says where its own log ends.'),
  }),
  yes: (from, to) => ({
    line: `${from} gives ${to} its vote.`,
    next: 'With more than half of all votes it leads.',
    rule: rule('R-R61', 'A manager votes once a term, for the first whose log is not behind its own.'),
  }),
  no: (from, to) => ({
    line: `${from} refuses ${to} its vote.`,
    next: `${to} leads only if more than half of all others say yes.`,
    rule: rule('R-R61', 'A manager votes once a term, for the first whose log is not behind its own.'),
  }),
  snapshot: (from, to) => ({
    line: `${from} sends ${to} the whole state.`,
    next: `${to} goes on from there: the entries before it are no longer kept.`,
  }),
  tasks: (from, to) => ({
    line: `${from} tells ${to} which tasks it has.`,
    next: `The agent of ${to} starts what is new and stops what is no longer there.`,
  }),
  report: (from, to) => ({
    line: `The agent of ${from} reports to ${to}.`,
    next: `${to} passes it on to the leader, or writes it down if it leads.`,
  }),
  other: (from, to) => ({
    line: `${from} sends ${to} a message.`,
    next: 'Nothing that the picture shows.',
  }),
};
