// Explains a machine that has never been a node of the swarm, with the error of its last attempt to join.

import { defaultListenPort } from '../../../simulation/model/defaults.ts';
import { msg } from '../catalogue/message.ts';
import type { Draft } from '../draft.ts';
import { chainOf } from '../explanation.ts';
import { lastDisruption } from '../origins/disruptions.ts';
import { linkAt, rootLink } from '../origins/links.ts';
import { quote } from '../phrases.ts';
import { withLostQuorum } from '../raft/quorum.ts';
import type { Event, RunRecord } from '../record.ts';
import { missedSocketLinks } from './listen-address.ts';

/** Returns undefined for a machine without an engine, such as a load balancer. */
export function explainOutsider(record: RunRecord, host: string): Draft | undefined {
  if (record.world.configOf(host).role !== 'node') return undefined;
  const join = record.events.findLast(({ body, to }) => body.kind === 'node.join' && to === host);
  if (join?.body.kind !== 'node.join') {
    const added = record.events.findLast(({ body }) => body.kind === 'add' && body.host === host);
    return {
      subject: host,
      line: msg('neverTriedToJoin', host),
      chain: added === undefined ? [] : [rootLink(record, added)],
    };
  }
  const { command, manager, port = defaultListenPort } = join.body;
  const answer = record.notes.findLast(({ note }) => note.kind === 'answer' && note.command === command);
  const error = answer?.note.kind === 'answer' && 'error' in answer.note ? answer.note.error : undefined;
  const clocks = error?.message.includes('certificate has expired or is not yet valid')
    ? wrongClocks(record, join)
    : [];
  const isUnanswered = /timeout|deadline|connect/i.test(error?.message ?? '');
  const disruptions = isUnanswered
    ? [manager, host].flatMap((each) => lastDisruption(record, each, join.seq)?.link ?? [])
    : [];
  return withLostQuorum(record, {
    subject: host,
    line: msg('notJoined', host, error !== undefined),
    ...(clocks.length > 0 && { details: [msg('clocksDisagree', host)] }),
    chain: chainOf([
      ...clocks.map((event) => rootLink(record, event)),
      ...disruptions,
      rootLink(record, join),
      ...(answer && error ? [linkAt(answer, host, msg('commandRejected', host, quote(error.message)))] : []),
      ...(error?.message.includes('connection refused') ? missedSocketLinks(record, manager, port) : []),
    ]),
  });
}

/** The faults that shifted the clock of the machine that issued the root certificate, or of the joining machine. */
function wrongClocks(record: RunRecord, join: Event): readonly Event[] {
  return [...record.foundings.slice(0, 1), join].flatMap(({ seq, to }) => {
    const last = record.lastEvent(seq, ({ body }) => body.kind === 'clock' && body.host === to);
    return last?.body.kind === 'clock' && last.body.offset !== 0 ? last : [];
  });
}
