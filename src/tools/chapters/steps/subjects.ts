// Chooses the picture of a step, and the subject of a chapter that names none.

import { type Group, groupsOf } from '../../../lab/base/groups.ts';
import type { DiagramSubject } from '../../../lab/observe/view-model/subject.ts';
import { isInProgress } from '../../../lab/observe/view-model/update-view.ts';
import { lastOf } from './merge.ts';
import { isEntryEvent, isTaskEvent, type StepEvent } from './step.ts';

type Subjects = readonly DiagramSubject[];

const elections: readonly StepEvent['what'][] = [
  'no-leader',
  'timed-out',
  'timeout',
  'asks',
  'voted',
  'refused',
  'split',
  'leads',
  'follows',
  'steps-down',
];

/** @param earlier the events of the chapter before these @returns undefined if the events have no picture of their own */
export function subjectsOf(group: Group<StepEvent>, earlier: readonly StepEvent[]): Subjects | undefined {
  const event = lastOf(group);
  if (group.some(({ what }) => what === 'quorum-lost' || what === 'quorum-back'))
    return [{ kind: 'quorum', name: '' }];
  if (group.some(({ what }) => elections.includes(what))) return [{ kind: 'vote', name: '' }];
  if (isEntryEvent(event)) return [{ kind: 'entry', name: `#${event.index}` }];
  if (event.what === 'discarded') return [{ kind: 'entry', name: `#${event.first}` }];
  if (!('service' in event)) return undefined;
  // A bar has no length when it starts, so the first changes of an update are clearer on the machines.
  const isCharted =
    isTaskEvent(event) && isInProgress(event.update) && (event.what === 'failed' || group.length > 1);
  if (isCharted || event.what === 'update-ended') return [{ kind: 'update', name: event.service }];
  const isRestart =
    isTaskEvent(event) &&
    event.rule !== 'global' &&
    !isInProgress(event.update) &&
    group.every((each) => isTaskEvent(each) && each.task === event.task) &&
    earlier.some((each) => each.what === 'failed' && each.task === event.task);
  if (isRestart) return [{ kind: 'task', name: event.task }];
  const services = new Set(group.flatMap((each) => ('service' in each ? each.service : [])));
  return [...services].map((name) => ({ kind: 'service', name }));
}

/** The subject of most steps. For several services, that is the whole swarm. */
export function commonSubjects(ofSteps: readonly (Subjects | undefined)[]): Subjects {
  const all = ofSteps.flatMap((subjects) => subjects ?? []);
  const [[main] = []] = groupsOf(
    all.filter(({ kind }) => kind !== 'entry' && kind !== 'task'),
    (subject) => subject,
  ).toSorted((a, b) => b.length - a.length);
  const isOneOfSeveral =
    main?.kind === 'service' && all.some(({ kind, name }) => kind === 'service' && name !== main.name);
  return main === undefined || isOneOfSeveral ? [] : [main];
}

/** Before its first event, a chapter has no new service, update or request to draw yet. */
export function openingSubjects(subjects: Subjects, events: readonly StepEvent[]): Subjects {
  if (events.some((event) => event.what === 'created' && event.service === subjects[0]?.name)) return [];
  return subjects.flatMap(({ kind, name }): Subjects => {
    if (kind === 'request' || kind === 'packet') return [];
    return [{ kind: kind === 'update' ? 'service' : kind, name }];
  });
}
