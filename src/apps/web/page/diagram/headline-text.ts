// The text of the headline above the diagram, in the page's language. It is the caption of the lesson step or
// replay if there is one, else a recent property violation, else the fact that headline.ts selects. If the
// diagram focuses on some of the services, that fact covers only those services, unless a task lacks its data.

import { computed } from '@preact/signals';
import { captionOf } from '../../../../tools/lessons/subject-text.ts';
import { isFirstScreen } from '../state/first-world.ts';
import { lastAction } from '../state/last-change.ts';
import { lessonView, showsRaft } from '../state/lesson.ts';
import { recentViolation } from '../state/properties.ts';
import { caption, subjects } from '../state/subject.ts';
import { machines, marks, now, swarm } from '../state/world.ts';
import { texts } from '../texts/texts.ts';
import { entryMachines } from './clients.ts';
import { type Headline, headlineOf } from './headline.ts';
import { servicesAbout, withTasksOf } from './subject/focus.ts';

/** Headlines that report no problem. They cannot explain a violation, so they are not shown with one. */
const calmKinds: readonly Headline['what'][] = ['well', 'data back', 'jobs', 'outside', 'empty'];

/**
 * The result of the user's last action. It is the headline if nothing is wrong and no lesson is open. Undefined if the
 * number of running tasks is the result, as after scaling.
 */
const resultOfLastAction = computed((): string | undefined => {
  if (isFirstScreen.value || lessonView.value !== undefined) return undefined;
  const t = texts.value;
  const action = lastAction(marks.value.timelineEvents, now.value);
  const lastLine = marks.value.timelineEvents.findLast(({ what, at }) => what === 'line' && at <= now.value);
  // A client may be sending in the background, so requests are the result only of a command that sends them.
  const sendsRequests = lastLine?.what === 'line' && /\b(?:curl|wget|lab load)\b/.test(lastLine.line);
  if (entryMachines.value.length > 0 && sendsRequests && lastLine.at > (action?.at ?? 0))
    return t.requestsEnter(entryMachines.value.slice(0, 3));
  switch (action?.what) {
    case 'leads':
      return t.leaderResult(action.machine, action.term);
    case 'joined':
      return t.joinResult(action.machine);
    case 'availability':
    case 'role': {
      const machine = machines.value.find(({ name }) => name === action.machine);
      return machine && captionOf({ kind: 'node', machine, oldEntries: [] }, t.captions);
    }
    case 'update-ended': {
      // An update may have changed other settings than the image.
      const change = marks.value.timelineEvents.findLast(
        (event) =>
          (event.what === 'updated' || event.what === 'reconfigured' || event.what === 'rolled-back') &&
          event.service === action.service &&
          event.at <= action.at,
      );
      if (change?.what === 'rolled-back') return t.rollbackResult(action.service, change.restored);
      return t.updateResult(action.service, change?.what === 'updated' ? change.image : undefined);
    }
    default:
      return undefined;
  }
});

export const headline = computed<readonly [head: string, more: string]>(() => {
  const picture = swarm.value;
  if (picture === undefined) return ['', ''];
  if (caption.value !== undefined) return [caption.value, ''];
  // Subscribe to the clock only while there is no leader, because the headline then shows for how long.
  const moment = picture.leader === undefined ? now.value : picture.now;
  const timelineEvents = marks.value.timelineEvents.filter(
    ({ what }) => showsRaft.value || what !== 'discarded',
  );
  const shownMarks = { ...marks.value, timelineEvents };
  const services = servicesAbout(subjects.value, picture.services);
  const isPartial = services.length > 0 && services.length < picture.services.length && !picture.dataLacks;
  const fact = isPartial
    ? headlineOf({ ...picture, services }, withTasksOf(services, machines.value), shownMarks, moment)
    : headlineOf(picture, machines.value, shownMarks, moment);
  const [head, more] = texts.value.headline(fact);
  const names = services.map(({ name }) => name);
  const isCount = fact.what === 'well' || fact.what === 'missing';
  const usual = [isPartial && isCount ? texts.value.ofServices(names, head) : head, more] as const;
  const violation = recentViolation.value;
  const result = fact.what === 'well' ? resultOfLastAction.value : undefined;
  const hasLostMachine = machines.value.some(({ truth }) => truth !== 'on');
  if (violation === undefined)
    return result === undefined ? usual : [result, hasLostMachine ? usual.join(' ') : usual[0]];
  return texts.value.violationHeadline(violation, calmKinds.includes(fact.what) ? undefined : usual);
});
