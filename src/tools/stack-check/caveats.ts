// The caveats of a stack check: those of every command, with its own wording of startup times and variables.

import { groupsOf } from '../../lab/base/groups.ts';
import { listOf } from '../../lab/base/wording.ts';
import type { Assumption } from '../project/assumptions.ts';
import type { WithNotSimulated } from '../run/not-simulated.ts';
import { type Caveat, caveatsOf } from '../sweep/caveats.ts';
import type { StackResult } from './result.ts';

/** @param guesses those of the project, as every command has them */
export function stackCaveats(
  { assumptions, assumed }: Pick<StackResult, 'assumptions' | 'assumed'>,
  guesses: readonly Assumption[],
  trials: WithNotSimulated,
): readonly Caveat[] {
  const times = groupsOf(assumed, ({ what }) => what).map((alike): Assumption => {
    const images = alike.map(({ image }) => image);
    const text = `${alike[0].what}: ${listOf(images, 8)}`;
    return { id: 'startup-time', about: 'program', text, isCondition: false };
  });
  const own = [...assumptions, ...times];
  const others = guesses.filter(({ id }) => own.every((each) => each.id !== id));
  return caveatsOf({ outcomes: [trials], properties: [], notes: [] }, [...own, ...others]);
}
