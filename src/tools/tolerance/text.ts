// The sentences that announce a tolerance search, and that report what it tried and what is tolerated.

import { timeText } from '../../lab/base/time.ts';
import { count, listOf } from '../../lab/base/wording.ts';
import { lasts } from '../../simulation/faults/inject.ts';
import { faultKindRecords, kindOf } from '../../simulation/faults/kinds.ts';
import { countAllSets, countMoments } from '../search/cases/named-sets.ts';
import type { SearchPlan } from './plan.ts';
import type { Answer, FailureSet, SearchScope } from './result.ts';
import type { EverySet } from './search.ts';

/** What is printed before a search starts. */
export function announcement(plan: SearchPlan, { size, planned, budget }: EverySet): string {
  const moments = countMoments(plan);
  const more = moments === 0 ? '' : `, and each ${unitOf(plan)} at ${count(moments, 'moment')}`;
  const parts = [
    `${planned} for ${count(countAllSets(plan), nounOf(plan))} with ${count(plan.seeds.length, 'seed')}${more}`,
    `${planned} for races`,
    ...(budget > 0 ? [`${budget} for near misses`] : []),
  ];
  return `${plan.name}: up to ${count(size, 'run')} (${parts.join('; ')})`;
}

/** @param untried the sets that lack some or all of their runs */
export function bailNote(plan: SearchPlan, untried: readonly FailureSet[]): string {
  const sets = untried.map((set) => memberNames(set, plan).join('+'));
  const what =
    sets.length === 0 ? 'near misses' : `runs of ${count(sets.length, nounOf(plan))} (${listOf(sets, 6)})`;
  return `Not tried: ${what}, because --bail stopped at the first violation.`;
}

function nounOf({ inTurn }: Pick<SearchScope, 'inTurn'>): string {
  return inTurn ? 'sequence' : 'set';
}

export function unitOf({ by }: Pick<SearchScope, 'by'>): string {
  return by ?? 'machine';
}

/** The members of a set as reports name them: machines, or with `by`, labels such as `zone=a`. */
export function memberNames(set: FailureSet, { by }: Pick<SearchScope, 'by'>): readonly string[] {
  return by === undefined ? set : set.map((value) => `${by}=${value}`);
}

export function scopeText(search: SearchScope): string {
  const { sets, upTo, candidates, fault, inTurn, seeds } = search;
  const noun = nounOf(search);
  const kind = kindOf(fault);
  const length = inTurn?.duration === undefined ? ' without repair' : ` of ${timeText(inTurn.duration)}`;
  const how = `${inTurn ? ', one at a time,' : ''} as ${faultKindRecords[kind].toleranceText}${lasts(kind) ? length : ''}`;
  const which = `up to ${upTo} of ${count(candidates.length, unitOf(search))}${how}`;
  const each = `${seeds.length === 1 ? '' : 'each '}with ${count(seeds.length, 'seed')}`;
  const supersets = inTurn
    ? `${count(sets.skipped, noun)} with a failing one in it`
    : `${count(sets.skipped, 'superset')} of failing sets`;
  const skipped = sets.skipped === 0 ? '' : ` Skipped ${supersets}.`;
  if (sets.tried + sets.skipped === sets.total)
    return `Tried every ${noun} of ${which}: ${count(sets.tried, noun)}, ${each}.${skipped}`;
  return `Incomplete: tried ${sets.tried} of ${count(sets.total, noun)} of ${which}, ${each}.${skipped}`;
}

export function certaintyText(search: SearchScope): string {
  const { moments, inTurn, leaders, closerLook, placementSeeds } = search;
  const enumerated = [
    `which ${unitOf(search)}s fail`,
    ...(inTurn ? ['in which order'] : []),
    ...(leaders ? ['whether the leader is among them'] : []),
    ...(moments
      ? [
          `when a single one does (${count(moments.count, 'moment')}, with ${count(moments.seeds.length, 'seed')})`,
        ]
      : []),
  ];
  const nearMisses =
    closerLook &&
    ` ${count(closerLook.sets, nounOf(search))} came near a limit, and got up to ${closerLook.seeds} more seeds.`;
  const further =
    placementSeeds && `, with ${count(placementSeeds.length, 'more seed')} for worse placements`;
  const last = enumerated.length > 1 ? `, and ${enumerated.pop()}` : '';
  return `Enumerated: ${enumerated.join(', ')}${last}. Sampled: placement and message timing${further ?? ''}.${nearMisses ?? ''}`;
}

/** Such as `tolerates any 2 machines`. */
export function toleratesText({ tolerates, minimalFailures }: Answer, search: SearchScope): string {
  if (tolerates < 0) return 'tolerates nothing';
  const unit = unitOf(search);
  const isExact = minimalFailures.some(({ length }) => length === tolerates + 1);
  if (tolerates === 0) return isExact ? `does not tolerate every single ${unit}` : 'no tolerance was shown';
  const beyond = tolerates < search.upTo ? ' (more is not shown)' : ' (no more were tried)';
  const proviso = search.staysUp ? ` while ${listOf(search.staysUp)} cannot fail` : '';
  return `tolerates any ${count(tolerates, unit)}${search.inTurn && tolerates > 1 ? ' in turn' : ''}${proviso}${isExact || tolerates === search.candidates.length ? '' : beyond}`;
}
