// Explains a request that failed behind the service that accepted it: at a proxy's backend, or at a needed service.

import type { Hop } from '../../../simulation/model/networking/traffic.ts';
import { type Message, msg } from '../catalogue/message.ts';
import { type ChainLink, type CitedRule, sourceRule } from '../draft.ts';
import { linkAt } from '../origins/links.ts';
import type { RunRecord } from '../record.ts';
import type { Request } from './recorded-requests.ts';

export interface BrokenHop {
  readonly hop: Hop;
  /** Why the hop has failed, as a clause of a sentence. */
  readonly reason: Message;
  readonly link: ChainLink;
  readonly rule?: CitedRule;
}

/** Finds the hop at which a request has failed. Undefined if the failure is in the first service itself. */
export function brokenHopOf(record: RunRecord, { ended }: Request): BrokenHop | undefined {
  const { note: end } = ended;
  if (end.kind !== 'request.ended') return undefined;
  const hops = record.notes.flatMap((noted) => {
    const { note, at } = noted;
    const isOwn =
      note.kind === 'request.hop' && note.stream === end.stream && note.id === end.id && at <= ended.at;
    return isOwn ? { noted, ...note.hop } : [];
  });
  const hop = hops.at(-1);
  if (hop === undefined || (hop.from === undefined && hop.problem === 'no answer')) return undefined;
  const { from = '', service, problem } = hop;
  const reason = msg(reasons[problem], from, service);
  const isAboutProxy = problem !== 'no answer' && problem !== 'too few members';
  return {
    hop,
    reason,
    link: linkAt(hop.noted, from || service, msg('sentence', reason)),
    ...(isAboutProxy && { rule: sourceRule('R-N23', msg('ruleProxyPolls')) }),
  };
}

const reasons = {
  'no answer': 'hopUnanswered',
  'too few members': 'hopTooFew',
  'stale address': 'hopStale',
  'other network': 'hopOtherNetwork',
  'no route': 'hopNoRoute',
  'no manager': 'hopNoManager',
} as const;
