// From what was noticed to what is weak: one cause has one entry, and each is shown by the first try that shows it.

import { majority } from '../../raft/quorum.ts';
import type { Fact, Held, Weakness } from '../result.ts';
import type { Member } from '../services.ts';
import { judgeData } from './data.ts';
import { factsOf } from './facts.ts';
import { judgeMembers } from './peers.ts';
import { judgeBack } from './recovery.ts';
import { heldBy } from './summary.ts';
import type { Case, Tried } from './trial-result.ts';
import { judgeChange } from './update.ts';

export interface Judgement {
  readonly weaknesses: readonly Weakness[];
  readonly facts: readonly Fact[];
  readonly held: readonly Held[];
}

/** Commands are refused for less with one machine off: seconds. */
const patience = 60;

/** @param managers how many there are */
export function judge(members: readonly Member[], tried: readonly Tried[], managers: number): Judgement {
  const headless = withoutMajority(tried, managers);
  // What nobody replaces then has no other cause.
  const all = headless === undefined ? tried : tried.filter(({ observed }) => observed.refused <= patience);
  const cases = members.map(
    (member): Case => ({
      member,
      all,
      others: members.filter((other) => other !== member),
    }),
  );
  const found = cases.flatMap((one) => [
    ...judgeData(one),
    ...judgeChange(one),
    ...judgeBack(one),
    ...judgeMembers(one),
  ]);
  const weaknesses = [...(headless === undefined ? [] : [headless]), ...found];
  return {
    weaknesses: order.flatMap((promise) => weaknesses.filter((weakness) => weakness.promise === promise)),
    facts: factsOf(cases, new Set(found.map(({ service }) => service))),
    held: cases.flatMap(heldBy),
  };
}

/** What cannot be undone comes first. */
const order = ['data', 'change', 'back', 'answers', 'commands'] as const;

function withoutMajority(tried: readonly Tried[], managers: number): Weakness | undefined {
  const shown = tried.filter(
    ({ tried: { group }, observed }) => group === 'machine lost' && observed.refused > patience,
  );
  const [first, ...rest] = shown;
  if (first === undefined) return undefined;
  const { name } = first.tried;
  return {
    name: 'no-majority',
    service: '',
    promise: 'commands',
    breaks: 'no manager takes commands, and nothing that fails is replaced',
    when: name,
    why:
      managers === 1 ? 'it is the only manager' : `${majority(managers)} of ${managers} managers must be on`,
    try: name,
    plan: first.plan,
    also: rest.map((each) => each.tried.name),
  };
}
