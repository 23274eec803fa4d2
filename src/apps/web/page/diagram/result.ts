// Says what the user's last action has led to, for the headline of a sandbox in which nothing is wrong.

import { computed } from '@preact/signals';
import { captionOf } from '../../../../tools/lessons/subject-text.ts';
import { isFirstScreen } from '../state/first-world.ts';
import { lastAction } from '../state/last-change.ts';
import { lessonView } from '../state/lesson.ts';
import { machines, marks, now, swarm } from '../state/world.ts';
import { texts } from '../texts/texts.ts';
import { entryMachines } from './clients.ts';

/** Undefined if the number of running tasks is the result, as after scaling. */
export const resultOfLastAction = computed((): string | undefined => {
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
      const image = swarm.value?.services
        .find(({ name }) => name === action.service)
        ?.image.replace(/@.*/, '');
      return image && t.updateResult(action.service, image, action.how === 'rollback_completed');
    }
    default:
      return undefined;
  }
});
