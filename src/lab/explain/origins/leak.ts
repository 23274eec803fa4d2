// The origin of what a leaked dispatcher does (R-R246).

import { percentOf, races } from '../../../simulation/model/races.ts';
import { msg } from '../catalogue/message.ts';
import { type ChainLink, type CitedRule, sourceRule } from '../draft.ts';
import type { RunRecord } from '../record.ts';
import { disruptionSince } from './disruptions.ts';
import { linkAt } from './links.ts';

const race = races['leaked-dispatcher'];

export const leakRule: CitedRule = sourceRule(race.rule, msg('ruleRace', race.name, percentOf(race)));

/** The fault from which a manager has returned, and the start of the leadership in which it has continued its leaked dispatcher. */
export function leakLinks(record: RunRecord, leader: string): readonly ChainLink[] {
  const harm = record.world.races.lastHarm(race.name, leader);
  if (harm === undefined) return [];
  const link = linkAt({ at: harm.at, seq: harm.event }, leader, msg('leadsWithLeak', leader));
  const absence = disruptionSince(record, leader, harm.event, 0);
  return [...(absence ? [absence.link] : []), { ...link, root: 'draw', facts: { race: race.name } }];
}
