// Gives the stage the subjects of the trial that is replayed, until the user types a line of their own.

import { computed, effect } from '@preact/signals';
import { dataStateOf, isShort, type ReplayMoment, replaySubjects } from '../../replay-subjects.ts';
import type { TrialFocus } from '../../trial-focus.ts';
import { texts } from '../texts/texts.ts';
import { recentViolation } from './properties.ts';
import { type ReplayFocus, replayFocus } from './subject.ts';
import { shownTrial } from './views.ts';
import { machines, marks, now, swarm } from './world.ts';

const typedLines = computed(() => marks.value.timelineEvents.filter(({ what }) => what === 'line').length);

const focus = computed((): ReplayFocus | undefined => {
  const trial = shownTrial.value;
  if (trial === undefined || typedLines.value > (trial.lines ?? 0)) return undefined;
  const { services = [], history } = swarm.value ?? {};
  const moment = { now: now.value, services, machines: machines.value, hasHistory: history !== undefined };
  const subjects = replaySubjects(trial, moment);
  const caption = captionOf(trial, moment);
  return { subjects, ...(caption !== undefined && { caption }) };
});

/** Undefined where the caption of the first subject says it. */
function captionOf({ service, route = [], loss }: TrialFocus, moment: ReplayMoment): string | undefined {
  const t = texts.value;
  if (loss !== undefined) {
    const state = dataStateOf(loss, moment);
    return state && t.check.dataCaption(service, state);
  }
  const violation = recentViolation.value;
  const lacksTasks = [service, ...route].some((name) => isShort(name, moment));
  return violation === undefined || lacksTasks ? undefined : t.violationHeadline(violation, undefined)[0];
}

/** The stage is fitted again for each new focus, so an equal one is not passed on. */
export function followReplays(): void {
  effect(() => {
    if (JSON.stringify(focus.value) !== JSON.stringify(replayFocus.peek())) replayFocus.value = focus.value;
  });
}
