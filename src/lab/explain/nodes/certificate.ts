// Explains a node that cannot connect because its certificate has expired or is not yet valid.

import { msg } from '../catalogue/message.ts';
import { type Draft, sourceRule } from '../draft.ts';
import { chainOf } from '../explanation.ts';
import { disruptionSince } from '../origins/disruptions.ts';
import { originsOf } from '../origins/fact-origins.ts';
import { rootLink } from '../origins/links.ts';
import type { RunRecord } from '../record.ts';

/** Returns undefined unless the machine is running with an expired certificate. */
export function explainExpiredCertificate(record: RunRecord, host: string): Draft | undefined {
  const memory = record.world.stateOf(host);
  if (memory?.role !== 'node' || memory.expiredAt === undefined) return undefined;
  const cause = disruptionSince(record, host, record.last.seq, memory.identity?.validity?.from ?? 0);
  const jump = record.events.findLast(
    ({ body }) => body.kind === 'clock' && body.host === host && body.offset !== 0,
  );
  const isEarly = memory.expiredAt < (memory.identity?.validity?.from ?? 0);
  return {
    subject: host,
    line: msg(isEarly ? 'certificateNotYetValid' : 'certificateExpired', host),
    chain: chainOf(
      [...(jump ? [rootLink(record, jump)] : []), ...(cause ? [cause.link] : [])],
      originsOf(record, [{ kind: 'cluster setting', key: 'certificateExpiry' }]),
    ),
    ...(cause && { since: { at: cause.event.at, what: cause.what } }),
    rule: sourceRule('R-R237', msg('ruleCertificateExpiry')),
  };
}
