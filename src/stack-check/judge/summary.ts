// How each service came through the tries of each kind: the worst of them.

import type { Held, TryGroup } from '../result.ts';
import { dataIn } from './data.ts';
import { type Case, seenIn } from './trial-result.ts';

export function heldBy(one: Case): readonly Held[] {
  const groups = [...new Set(one.all.map(({ tried }) => tried.group))];
  return groups.map((group) => heldIn(one, group));
}

function heldIn(one: Case, group: TryGroup): Held {
  const { member } = one;
  const tries = one.all.filter(({ tried }) => tried.group === group);
  const seen = tries.map((tried) => seenIn(tried, member));
  const requests = seen
    .flatMap((each) => each.requests ?? [])
    .sort((a, b) => b.lostSeconds - a.lostSeconds)[0];
  const isBack = seen.every(({ backAfter }) => backAfter !== undefined);
  const data = tries.map((tried) => dataIn(one, tried));
  const update = seen.map((each) => each.update).find((state) => state !== undefined);
  return {
    service: member.name,
    group,
    ...(requests && { requests }),
    ...(seen.some(({ lack }) => lack?.isSilent) && { staysSilent: true }),
    ...(isBack && { backAfter: Math.max(0, ...seen.map(({ backAfter = 0 }) => backAfter)) }),
    ...(data[0] !== undefined && { data: data.includes('lost') ? 'lost' : 'kept' }),
    ...(update !== undefined && { update: updateEnd(update) }),
  };
}

function updateEnd(state: string): NonNullable<Held['update']> {
  if (state === 'updating' || state === 'rollback_started') return 'never ended';
  if (state.startsWith('rollback')) return 'rolled back';
  return state === 'paused' ? 'paused' : 'completed';
}
