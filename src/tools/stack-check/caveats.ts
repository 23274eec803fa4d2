// The caveats of a stack check: what it has assumed. A guess that a finding rests on is a part of that finding.

import { groupsOf } from '../../lab/base/groups.ts';
import { listOf } from '../../lab/base/wording.ts';
import { type Caveat, caveatOfGuess } from '../sweep/caveats.ts';
import type { StackResult } from './result.ts';

export function stackCaveats({
  assumptions,
  assumed,
}: Pick<StackResult, 'assumptions' | 'assumed'>): readonly Caveat[] {
  const times = groupsOf(assumed, ({ what }) => what).map((alike): Caveat => {
    const images = alike.map(({ image }) => image);
    return { id: 'startup-time', kind: 'guess', text: `${alike[0].what}: ${listOf(images, 8)}` };
  });
  return [...assumptions.map(caveatOfGuess), ...times];
}
