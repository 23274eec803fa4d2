// Explains a machine that has never been a node of the swarm, with the error of its last attempt to join.

import { defaultListenPort } from '../../../simulation/model/defaults.ts';
import { msg } from '../catalogue/message.ts';
import type { Draft } from '../draft.ts';
import { chainOf } from '../explanation.ts';
import { linkAt, rootLink } from '../origins/links.ts';
import { quote } from '../phrases.ts';
import type { RunRecord } from '../record.ts';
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
  return {
    subject: host,
    line: msg('notJoined', host, error !== undefined),
    chain: chainOf([
      rootLink(record, join),
      ...(answer && error ? [linkAt(answer, host, msg('commandRejected', host, quote(error.message)))] : []),
      ...(error?.message.includes('connection refused') ? missedSocketLinks(record, manager, port) : []),
    ]),
  };
}
