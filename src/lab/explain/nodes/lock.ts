// Explains a manager that has restarted with autolock on, and waits for the unlock key.

import { msg } from '../catalogue/message.ts';
import { type ChainLink, type Draft, sourceRule } from '../draft.ts';
import { chainOf } from '../explanation.ts';
import { restoreRemedy } from '../future/repairs.ts';
import { currentOutage } from '../origins/availability.ts';
import { originsOf } from '../origins/fact-origins.ts';
import { linkAt } from '../origins/links.ts';
import { list } from '../phrases.ts';
import type { RunRecord } from '../record.ts';

/** Returns undefined unless the machine is locked. */
export function explainLocked(record: RunRecord, host: string): Draft | undefined {
  const outage = currentOutage(record, host);
  if (outage?.state !== 'locked') return undefined;
  const { cause } = outage;
  const advice = restoreRemedy(record, host);
  return {
    subject: host,
    line: msg('managerLocked', host),
    chain: chainOf(
      [...(cause ? [cause.link] : []), ...lockLinks(record, [host])],
      originsOf(record, [{ kind: 'cluster setting', key: 'autoLock' }]),
    ),
    ...(cause && { since: { at: cause.event.at, what: cause.what } }),
    rule: sourceRule('R-R153', msg('ruleAutolock')),
    ...(advice !== undefined && { youCan: advice }),
  };
}

/** Returns one link that names all locked machines among `hosts`, or no link if none is locked. */
export function lockLinks(record: RunRecord, hosts: readonly string[]): readonly ChainLink[] {
  const locked = hosts.filter((host) => currentOutage(record, host)?.state === 'locked');
  const [first] = locked;
  if (first === undefined) return [];
  return [linkAt(record.present, first, msg('waitForUnlockKey', list(locked), locked.length))];
}
