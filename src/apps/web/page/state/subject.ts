// What the stage is about: the subjects of the lesson's step or of a replay, and their states at the moment that is shown.

import { computed, signal } from '@preact/signals';
import { maxDetailedMachines } from '../../../../lab/observe/view-model/view-model.ts';
import { sectionAt } from '../../../../tools/lessons/lesson.ts';
import { type Subject, viewOf } from '../../../../tools/lessons/subject.ts';
import type { RaftEvent } from '../../../../tools/lessons/subject-raft.ts';
import { type SubjectState, stateOf } from '../../../../tools/lessons/subject-state.ts';
import { captionOf } from '../../../../tools/lessons/subject-text.ts';
import type { TimelineEvent } from '../../protocol.ts';
import { texts } from '../texts/texts.ts';
import { lessonView } from './lesson.ts';
import { networkStage, stepRequests } from './network.ts';
import { beside, branches, files, machines, marks, now, shown, swarm } from './world.ts';

export interface ReplayFocus {
  readonly subjects: readonly Subject[];
  /** Default: that of the first subject. */
  readonly caption?: string;
}

/** Undefined unless the branch that is shown is a replay. */
export const replayFocus = signal<ReplayFocus | undefined>(undefined);

/** The user has asked for the whole swarm. That lasts until the step or the branch changes. */
export const showsEverything = signal(false);

const none: readonly Subject[] = [];

/** Those of the step or the replay, whether or not they are drawn. */
export const namedSubjects = computed((): readonly Subject[] => {
  if (beside.value !== undefined) return none;
  if (replayFocus.value !== undefined) return replayFocus.value.subjects;
  // Several kinds need details that the view model of a large swarm lacks. A replay does without them.
  if (machines.value.length > maxDetailedMachines) return none;
  const view = lessonView.value;
  if (view === undefined || branches.value[shown.value]?.isLesson !== true) return none;
  return sectionAt(view.lesson, view.state.position)?.subjects ?? none;
});

/** Those that are drawn, the main one first. Without any, the stage shows a whole view. */
export const subjects = computed((): readonly Subject[] => {
  const [main] = namedSubjects.value;
  if (main === undefined || showsEverything.value) return none;
  // Opening or closing the network view leaves the subject.
  return (viewOf(main) === 'network') === networkStage.value ? namedSubjects.value : none;
});

export const hasSubject = computed(() => subjects.value.length > 0);

const place = computed(() =>
  JSON.stringify([shown.value, lessonView.value?.name, lessonView.value?.state.position]),
);
place.subscribe(() => {
  showsEverything.value = false;
});

function isRaftEvent(event: TimelineEvent): event is TimelineEvent & RaftEvent {
  return ['no-leader', 'asks', 'leads', 'refused', 'discarded'].includes(event.what);
}

/** One for each of `subjects`. */
export const subjectStates = computed((): readonly SubjectState[] => {
  if (!hasSubject.value || swarm.value === undefined) return [];
  const world = {
    picture: { ...swarm.value, now: now.value, machines: machines.value },
    raftEvents: marks.value.timelineEvents.filter(isRaftEvent).filter(({ at }) => at <= now.value),
    requests: stepRequests.value,
    readFile: (name: string) => files.value.find((file) => file.name === name)?.text,
  };
  return subjects.value.map((subject) => stateOf(subject, world));
});

/** In the page's language. Undefined without a subject. */
export const caption = computed((): string | undefined => {
  const [main] = subjectStates.value;
  return main && (replayFocus.value?.caption ?? captionOf(main, texts.value.captions));
});
