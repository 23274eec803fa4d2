// Chooses the subjects of each step and caption: what its picture shows, such as a service or an election.

import { type Group, groupsOf } from '../../../lab/base/groups.ts';
import { type DiagramSubject, viewOf } from '../../../lab/observe/view-model/subject.ts';
import { isInProgress } from '../../../lab/observe/view-model/update-view.ts';
import { lastOf } from './merge.ts';
import { isEntryEvent, isTaskEvent, type Step, type StepEvent } from './step.ts';

type Subjects = readonly DiagramSubject[];

const elections: readonly StepEvent['what'][] = [
  'no-leader',
  'timed-out',
  'timeout',
  'asks',
  'voted',
  'refused',
  'split',
  'elected',
  'leads',
  'two-leaders',
  'follows',
  'higher-term',
  'steps-down',
];
/** The number of services that a step draws, if its chapter concerns several. */
const maxServices = 3;

const asSubjects = (services: readonly string[]): Subjects =>
  [...new Set(services)].map((name) => ({ kind: 'service', name }));
const namesOf = (subjects: Subjects): readonly string[] =>
  subjects.flatMap(({ kind, name }) => (kind === 'service' ? name : []));

function servicesOf(event: StepEvent): readonly string[] {
  if (event.what === 'tasks-lost') return event.tasks.map((task) => task.replace(/\.\d+$/, ''));
  return 'service' in event ? [event.service] : [];
}

/** @param named the subjects that the chapter names @returns the subjects of each group */
export function subjectsOf(groups: readonly Group<StepEvent>[], named: Subjects = []): readonly Subjects[] {
  const own = groups.map((group, i) => ownSubjects(group, groups.slice(0, i).flat()));
  const services = asSubjects(namesOf(own.flat()));
  const [main] = named;
  const showsMachines = main !== undefined && viewOf(main) === 'machines' && main.kind !== 'task';
  return own.map((subjects, i) => {
    if (groups[i]?.[0].what === 'result') return [];
    // Events without a picture of their own, such as faults, show on the machines.
    if (subjects.length === 0 && showsMachines) return named;
    // One service's task can be the reason for another's failure, so they are drawn together.
    return (subjects[0]?.kind ?? 'service') === 'service' && services.length <= maxServices
      ? services
      : subjects;
  });
}

/** The subjects that a group needs for itself, if any. @param earlier the chapter's events before the group */
function ownSubjects(group: Group<StepEvent>, earlier: readonly StepEvent[]): Subjects {
  const event = lastOf(group);
  const services = asSubjects(group.flatMap(servicesOf));
  if (group.some(({ what }) => what === 'quorum-lost' || what === 'quorum-back'))
    return [{ kind: 'quorum', name: '' }, ...services];
  if (group.some(({ what }) => elections.includes(what))) return [{ kind: 'vote', name: '' }];
  if ('trace' in event) return [{ kind: 'request', name: '' }];
  if (isEntryEvent(event)) return [{ kind: 'entry', name: `#${event.index}` }];
  if (event.what === 'discarded') return [{ kind: 'entry', name: `#${event.first}` }];
  if (event.what === 'update-ended' || (event.what === 'rolled-back' && event.by === 'updater'))
    return [{ kind: 'update', name: event.service }];
  if (!isTaskEvent(event) || services.length > 1 || ['placed', 'checking', 'unhealthy'].includes(event.what))
    return services;
  if (isInProgress(event.update)) {
    // If the image stays the same, the sentence says where the new tasks run, and the chart has no machines.
    const isAboutPlaces = event.what === 'started' && event.replaced === undefined;
    // A bar has no length when it starts, so the first changes of an update are clearer on the machines.
    const isCharted = event.what === 'failed' || (group.length > 1 && !isAboutPlaces);
    return isCharted ? [{ kind: 'update', name: event.service }] : services;
  }
  // The history of a task would not show that its update is paused.
  const isRestart =
    event.update !== 'paused' &&
    event.rule !== 'global' &&
    group.every((each) => isTaskEvent(each) && each.task === event.task) &&
    earlier.some((each) => each.what === 'failed' && each.task === event.task);
  return isRestart ? [{ kind: 'task', name: event.task }] : services;
}

/**
 * A chapter that names no subjects shows the services that its caption mentions. Without any, its opening has the
 * picture of its first step, and its end the picture of most steps.
 */
export function captionSubjects(
  { what, text }: { readonly what: 'opening' | 'caption'; readonly text: string },
  named: Subjects | undefined,
  steps: readonly Pick<Step, 'subjects'>[],
  runEvents: readonly StepEvent[],
): Subjects {
  const known = new Set(runEvents.flatMap(servicesOf));
  const mentioned = asSubjects(text.split(/[^\w-]+/).filter((word) => known.has(word)));
  const pictures = steps.map(({ subjects }) =>
    subjects.filter(({ kind }) => kind !== 'entry' && kind !== 'task'),
  );
  const [[common] = []] = groupsOf(pictures, (each) => each).toSorted((a, b) => b.length - a.length);
  const subjects =
    named ?? (mentioned.length > 0 ? mentioned : what === 'opening' ? pictures[0] : common) ?? [];
  if (what === 'caption') return subjects;
  // Before its first event, a chapter has no update or request to draw yet.
  return subjects.flatMap(({ kind, name }): Subjects => {
    if (kind === 'request' || kind === 'packet') return [];
    return [{ kind: kind === 'update' ? 'service' : kind, name }];
  });
}

/** Leaves out the services that are yet to be created. An opening whose main subject is one of them shows all machines. */
export function existingSubjects(
  { at, event, subjects }: Omit<Step, 'chapter'>,
  runEvents: readonly StepEvent[],
): Subjects {
  const isFuture = ({ name }: DiagramSubject): boolean =>
    runEvents.find(
      (each) => (each.what === 'created' || each.what === 'removed') && each.at > at && each.service === name,
    )?.what === 'created';
  const isNew = event.what === 'opening' && subjects.slice(0, 1).some(isFuture);
  return isNew ? [] : subjects.filter((subject) => subject.kind !== 'service' || !isFuture(subject));
}
