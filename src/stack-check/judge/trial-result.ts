// What judges look at: what was tried, and what was noticed meanwhile.

import type { Plan } from '../../session/plan/plan.ts';
import type { Observed, Seen } from '../observer.ts';
import type { TryGroup, Weakness } from '../result.ts';
import type { Member } from '../services.ts';
import type { Try } from '../trials.ts';

export interface Tried {
  readonly tried: Try;
  readonly observed: Observed;
  readonly plan: Plan;
}

/** One service in all tries, the likeliest first. */
export interface Case {
  readonly member: Member;
  readonly all: readonly Tried[];
  readonly others: readonly Member[];
}

/** What a weakness is called, and why it is there; the rest is known from the try. */
export type Finding = Pick<Weakness, 'name' | 'promise' | 'breaks' | 'why'> & Pick<Weakness, 'measured'>;

export function seenIn({ observed }: Tried, { name }: Member): Seen {
  const seen = observed.services.get(name);
  if (seen === undefined) throw new Error(`${name} was looked at in every try`);
  return seen;
}

/** The first try in which something shows. @param groups kinds of tries, the one to tell of first */
export function firstWhere<R>(
  { member, all }: Case,
  groups: readonly TryGroup[],
  look: (seen: Seen, tried: Tried) => R | undefined,
): { readonly found: R; readonly tried: Tried; readonly also: readonly string[] } | undefined {
  const shown = groups.flatMap((group) =>
    all.flatMap((tried) => {
      const found = tried.tried.group === group ? look(seenIn(tried, member), tried) : undefined;
      return found === undefined ? [] : [{ found, tried }];
    }),
  );
  const [first, ...rest] = shown;
  return first && { ...first, also: rest.map(({ tried }) => tried.tried.name) };
}

/** Of a finding and the try that shows it. */
export function weaknessOf(
  { member }: Case,
  shown: { readonly found: Finding; readonly tried: Tried; readonly also: readonly string[] },
): Weakness {
  const { found, tried, also } = shown;
  const { name } = tried.tried;
  return { ...found, service: member.name, when: name, try: name, plan: tried.plan, also };
}
