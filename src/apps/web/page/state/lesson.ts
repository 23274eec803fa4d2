// What the rest of the page knows about lessons. The lesson panel itself is loaded on demand.

import { computed, signal } from '@preact/signals';
import type { LessonView } from '../../protocol.ts';
import { notify } from './notices.ts';
import { part, tab } from './preferences.ts';

type LessonsModule = typeof import('../lessons/index.tsx');

/** Undefined while no lesson is open. */
export const lessonView = signal<LessonView | undefined>(undefined);
export const lessonsModule = signal<LessonsModule | undefined>(undefined);

export const showsRaft = computed(() => lessonView.value?.lesson.showsRaft ?? true);

/** Whether the election timeouts are hidden, because they could give away the answer to the open question. */
export const hidesTimeouts = computed(() => lessonView.value?.isQuestionOpen === true);

/**
 * True while the exercise or test in the page's address is opening. The stored swarm is shown first, and could give
 * away the cause.
 */
export const awaitsExercise = signal(/^#lesson=(?:test|.*&seed=)/.test(globalThis.location?.hash ?? ''));

/** Whether the diagram is covered, because it would show the cause of an exercise. */
export const isCauseHidden = computed(() => lessonView.value?.isCauseHidden ?? awaitsExercise.value);

/** Whether the learner has yet to repair the swarm of an exercise. The page must then not suggest the repair. */
export const isRepairing = computed(() => {
  const view = lessonView.value;
  return view === undefined ? awaitsExercise.value : view.isRepair && view.state.phase === 'working';
});

/** What "Share" copies in place of a link to the swarm: the link to the lesson that is being played. */
export const lessonToShare = signal<string | undefined>(undefined);

/** The machines, services and tasks that the lesson's text names. */
export const namedInLesson = signal<ReadonlySet<string>>(new Set());

/** The CSS class that highlights a name. */
export function namedClass(name: string): string {
  return namedInLesson.value.has(name) ? 'is-named' : '';
}

/** The name under which the learner's progress is stored. */
export const progressKey = 'lessons';

export function isLessonLink(fragment: string): boolean {
  return fragment.startsWith('#lesson=');
}

export function showLessons(): void {
  tab.value = 'lessons';
  part.value = 'lessons';
}

/** Loads the lesson code, and then calls `use`. */
export function withLessons(use: (module: LessonsModule) => unknown = () => {}): void {
  import('../lessons/index.tsx')
    .then((module) => {
      lessonsModule.value = module;
      return use(module);
    })
    .catch(() => {
      awaitsExercise.value = false;
      notify({ what: 'no lessons' });
    });
}
