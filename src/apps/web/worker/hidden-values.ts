// Masks private values, such as secrets, in the presentation of a run. Its slides may be projected, so they hide the
// same values as a report does, even if the page is not shared. This module is loaded on demand.

import { maskedTexts, separateValues } from '../../../tools/io/hiding/masks.ts';
import { hidePastValuesIn } from '../../../tools/io/hiding/watch.ts';
import type { Frame } from '../protocol.ts';
import type { PageBranch } from './worlds.ts';

type Presented = Pick<PageBranch, 'run' | 'narration'>;

/** Returns a function that runs a callback, within which masking hides the private values that the branch has used. */
export function valuesOf({ run, narration }: Presented): ReturnType<typeof separateValues> {
  const chapterEntries = narration?.chapters.flatMap(({ entries }) => entries) ?? [];
  const lines = [...chapterEntries, ...run.timeline.marks.timelineEvents].flatMap((each) =>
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
