// Whether an update ends, and what it costs those who ask the service meanwhile.

import type { Weakness } from '../result.ts';
import { type Case, type Finding, firstWhere, weaknessOf } from './trial-result.ts';

/** Good stacks lose less at an update, weak ones more: seconds of requests. */
const bearable = 5;
/** The same when a leader is lost meanwhile. */
const bearableLeaderless = 10;

export function judgeChange(one: Case): readonly Weakness[] {
  const stuck = neverEnds(one);
  if (stuck !== undefined) return [stuck];
  // One copy is a choice, unless somebody has asked for the new one to start first.
  if (one.member.copies < 2 && !startsFirst(one)) return [];
  const loses = updateLoses(one);
  const spreads = badImageSpreads(one);
  // The same is missing.
  if (loses !== undefined && spreads !== undefined)
    return [{ ...loses, also: [...loses.also, spreads.when, ...spreads.also] }];
  return [loses ?? spreads].filter((weakness) => weakness !== undefined);
}

function startsFirst({ member }: Case): boolean {
  return member.spec.update?.order === 'start-first';
}

function neverEnds(one: Case): Weakness | undefined {
  const { name } = one.member;
  const shown = firstWhere(one, ['new image'], ({ update, lack }): Finding | undefined =>
    update !== 'updating'
      ? undefined
      : {
          name: 'update-stuck',
          promise: 'change',
          breaks: `${name} is never updated`,
          why: startsFirst(one)
            ? `start-first needs a second place beside the old copy, and there is none: ${lack?.waiting.why ?? ''}`
            : `its new copy finds no place: ${lack?.waiting.why ?? ''}`,
        },
  );
  return shown && weaknessOf(one, shown);
}

function updateLoses(one: Case): Weakness | undefined {
  const { name, spec, nature } = one.member;
  const check = spec.task.container.healthCheck;
  const isChecked = check !== undefined && check.test[0] !== 'NONE';
  const shown = firstWhere(
    one,
    ['new image', 'leader lost during an update'],
    ({ requests }, { tried }): Finding | undefined => {
      const limit = tried.group === 'new image' ? bearable : bearableLeaderless;
      if (requests === undefined || requests.lostSeconds <= limit) return undefined;
      return {
        name: 'update-loses',
        promise: 'change',
        breaks: `${name} loses ${requests.lost} of ${requests.sent} requests`,
        why: isChecked
          ? 'the old copies are gone before the new ones answer'
          : `there is no health check: a copy is sent requests at once, but answers after ${nature.answersAfter}`,
        measured: requests,
      };
    },
  );
  return shown && weaknessOf(one, shown);
}

function badImageSpreads(one: Case): Weakness | undefined {
  const { name, spec, nature } = one.member;
  // What everybody runs is seldom bad: that happens to images of one's own.
  if (nature.kind !== undefined) return undefined;
  const check = spec.task.container.healthCheck;
  const shown = firstWhere(one, ['bad image'], ({ requests }): Finding | undefined =>
    requests === undefined || requests.lostSeconds <= bearable
      ? undefined
      : {
          name: 'bad-image-spreads',
          promise: 'change',
          breaks: `${name} is gone until somebody acts`,
          why:
            check === undefined
              ? 'there is no health check: each new copy counts as good as soon as it starts, and the next old one is stopped'
              : 'the update goes on though the new copies fail',
          measured: requests,
        },
  );
  return shown && weaknessOf(one, shown);
}
