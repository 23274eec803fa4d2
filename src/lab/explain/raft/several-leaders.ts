// Explains why more than one manager leads: each has a quorum of its own, or one has not learnt of its successor.

import { msg } from '../catalogue/message.ts';
import { type ChainLink, type Draft, docsRule } from '../draft.ts';
import { chainOf } from '../explanation.ts';
import { lastDisruption } from '../origins/disruptions.ts';
import { linkAt, rootLink } from '../origins/links.ts';
import { list } from '../phrases.ts';
import { type Leader, leadersOf, type RunRecord } from '../record.ts';
import { followersOf } from './manager-reach.ts';

/** The leaders that a majority of their own members follows. */
function leadersWithQuorum(record: RunRecord): readonly Leader[] {
  return leadersOf(record.world).filter(
    ([host, manager]) =>
      !record.world.isPaused(host) && 2 * followersOf(record, host, manager) > manager.members.size,
  );
}

/** Whether two leaders accept writes for the same swarm ID. */
export function isSwarmSplit(record: RunRecord): boolean {
  const ids = leadersWithQuorum(record).flatMap(([, { store }]) => [...store.tables.cluster.keys()]);
  return new Set(ids).size < ids.length;
}

/** Undefined unless several leaders accept writes. */
export function explainSeveralLeaders(record: RunRecord): Draft | undefined {
  const leaders = leadersWithQuorum(record);
  if (leaders.length < 2) return undefined;
  const hosts = leaders.map(([host]) => host);
  const init = record.foundings.at(-1);
  const cut = init && lastDisruption(record, init.to, init.seq);
  return {
    subject: 'leader',
    line: msg('severalLeaders', list(hosts, 3)),
    chain: chainOf([
      ...(cut ? [cut.link] : []),
      ...(init ? [rootLink(record, init)] : []),
      ...leaders.map(([host, manager]) =>
        linkAt(
          record.last,
          host,
          msg('leadsOwnGroup', host, followersOf(record, host, manager), manager.members.size),
        ),
      ),
    ]),
    rule: docsRule('R-R29', msg('sentences', [msg('ruleQuorum'), msg('swarmsNeverMerge')])),
  };
}

/** The other managers that still take themselves for the leader. */
export function formerLeaderLinks(record: RunRecord, leader: string): readonly ChainLink[] {
  return leadersOf(record.world).flatMap(([host]) =>
    host === leader ? [] : linkAt(record.last, host, msg('stillClaimsToLead', host)),
  );
}
