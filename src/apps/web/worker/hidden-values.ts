// A slide is projected, so it hides what a report hides, even where the page is not shared. Loaded on demand.

import { maskedTexts, separateValues } from '../../../tools/io/hiding/masks.ts';
import { hidePastValuesIn } from '../../../tools/io/hiding/watch.ts';
import type { Frame } from '../protocol.ts';
import type { PageBranch } from './worlds.ts';

type Presented = Pick<PageBranch, 'run' | 'narration'>;

/** Runs code whose masks hide the values that a branch has used so far. */
export function valuesOf({ run, narration }: Presented): ReturnType<typeof separateValues> {
  const told = narration?.chapters.flatMap(({ entries }) => entries) ?? [];
  const lines = [...told, ...run.timeline.marks.timelineEvents].flatMap((each) =>
    'line' in each ? each.line : [],
  );
  const withValues = separateValues();
  withValues(() => hidePastValuesIn(run.session, lines));
  return withValues;
}

/** Masks what the pictures of one presentation draw, such as the content of a config or the error of a task. */
export class FrameMasks {
  readonly #values = new WeakMap<Presented['run'], ReturnType<typeof valuesOf>>();

  apply(frame: Frame, branch: Presented): Frame {
    const withValues = this.#values.get(branch.run) ?? valuesOf(branch);
    this.#values.set(branch.run, withValues);
    const { picture, machines, updates, network } = frame;
    const drawn = {
      ...(picture && { picture }),
      ...(machines && { machines }),
      ...(updates && { updates }),
      ...(network && { network }),
    };
    return { ...frame, ...withValues(() => maskedTexts(drawn, 'all')) };
  }
}
