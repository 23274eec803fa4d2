// Traces the race `leaked-dispatcher` (R-R246) to its origin. In that race, a leader that is deposed within
// milliseconds leaves its dispatcher running, which misjudges nodes if the same manager leads again.

import { percentOf, races } from '../../../simulation/model/races.ts';
import { msg } from '../catalogue/message.ts';
import { type ChainLink, type CitedRule, sourceRule } from '../draft.ts';
import type { RunRecord } from '../record.ts';
import { disruptionSince } from './disruptions.ts';
import { linkAt } from './links.ts';

const race = races['leaked-dispatcher'];

export const leakRule: CitedRule = sourceRule(race.rule, msg('ruleRace', race.name, percentOf(race)));

/**
 * Returns links for the last fault that disconnected `leader`, and for the moment at which it began to lead with a
 * leaked dispatcher. Empty if the race has not harmed this manager.
 */
export function leakLinks(record: RunRecord, leader: string): readonly ChainLink[] {
  const harm = record.world.races.lastHarm(race.name, leader);
  if (harm === undefined) return [];
  const link = linkAt({ at: harm.at, seq: harm.event }, leader, msg('leadsWithLeak', leader));
  const absence = disruptionSince(record, leader, harm.event, 0);
  return [...(absence ? [absence.link] : []), { ...link, root: 'draw', facts: { race: race.name } }];
}
