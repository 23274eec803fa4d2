// Chooses the subjects (what the diagram focuses on) and the caption while the page replays a trial, which is
// one failure test of a stack check. The focus ends when the user types a command.

import { computed } from '@preact/signals';
import { dataStateOf, isShort, type ReplayMoment, replaySubjects } from '../../replay-subjects.ts';
import type { TrialFocus } from '../../trial-focus.ts';
import { texts } from '../texts/texts.ts';
import { recentViolation } from './properties.ts';
import { shownTrial } from './views.ts';
import { machines, marks, now, swarm } from './world.ts';

const typedLines = computed(() => marks.value.timelineEvents.filter(({ what }) => what === 'line').length);

/** Undefined unless the branch that is shown is a replay. */
export const replayFocus = computed(() => {
  const trial = shownTrial.value;
  if (trial === undefined || typedLines.value > (trial.lines ?? 0)) return undefined;
  const { services = [], history } = swarm.value ?? {};
  const moment = { now: now.value, services, machines: machines.value, hasHistory: history !== undefined };
  return { subjects: replaySubjects(trial, moment), caption: captionOf(trial, moment) };
});

/** A caption about the data or a violated property. Undefined if the first subject's own caption applies. */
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
