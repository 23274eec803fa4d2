// Opens lessons, and updates the saved progress, the translation and the diagram's highlights as the open lesson
// changes. A lesson belongs to the included course, or is a teacher's own (own-lesson.ts).

import { computed, effect, signal } from '@preact/signals';
import { packText } from '../../../../lab/session/plan/link.ts';
import { courseName } from '../../../../tools/lessons/course.ts';
import {
  type Inline,
  inlinesIn,
  isExercise,
  type Position,
  sectionAt,
} from '../../../../tools/lessons/lesson.ts';
import { type LessonProgress, progressAt, withLesson } from '../../../../tools/lessons/progress.ts';
import { nextSeed } from '../../../../tools/lessons/seeds.ts';
import type { OwnLesson } from '../../one-file/format.ts';
import type { LessonAction, LessonMessage, LessonRecord, LessonView, UserFile } from '../../protocol.ts';
import { beforeReload, forReload } from '../state/before-reload.ts';
import { forget } from '../state/explanation.ts';
import {
  awaitsExercise,
  isRepairing,
  lessonToShare,
  lessonView,
  namedInLesson,
  showLessons,
} from '../state/lesson.ts';
import { notices, notify } from '../state/notices.ts';
import { language, pace, prefersReducedMotion, terminal } from '../state/preferences.ts';
import { type Replacement, replace } from '../state/replace.ts';
import { tell } from '../state/worker-link.ts';
import { branches, shown } from '../state/world.ts';
import { type CourseLesson, loadCourse, titleIn } from './course.ts';
import { type LessonLink, linkFragment } from './link.ts';
import { isPacked, type LessonSource, listLesson, ownLessons } from './own-lesson.ts';
import { progress, updateProgress } from './progress.ts';

/** The lessons of the course in the page's language. Empty until they are loaded. */
export const course = signal<readonly CourseLesson[]>([]);
/** The worker is replaying a lesson up to a step. */
export const isPreparing = signal(false);

/** The seed of the final test that has just ended, whose score the list shows first. */
export const shownScore = signal<string | undefined>(undefined);

/** The open lesson; undefined for a teacher's lesson. */
export const current = computed(() => course.value.find(({ name }) => name === lessonView.value?.name));

/** The open lesson if it is a teacher's, or if a teacher has listed it. */
const currentOwn = computed(() => ownLessons.value.find(({ name }) => name === lessonView.value?.name));

/** The lesson after the open one, in the teacher's list or else in the course. */
export const following = computed(() => {
  const list: readonly Resumable[] = currentOwn.value === undefined ? course.value : ownLessons.value;
  const index = list.findIndex(({ name }) => name === lessonView.value?.name);
  return index < 0 ? undefined : list[index + 1];
});

/** The link to the current step. */
export const fragment = computed(() => {
  const view = lessonView.value;
  if (view === undefined) return undefined;
  if (view.isTest) return linkFragment({ lesson: 'test', seed: view.record?.test ?? '1' });
  const source = current.value === undefined ? currentOwn.value?.source : { lesson: current.value.id };
  const hasSeed = view.seed !== '1' || isExercise(view.lesson);
  return (
    source && linkFragment({ ...source, position: view.state.position, ...(hasSeed && { seed: view.seed }) })
  );
});

/** Sends a message that replaces the lesson's world. */
export function replay(message: LessonMessage): void {
  forget();
  showLessons();
  isPreparing.value = true;
  tell(message);
}

export function act(action: LessonAction): void {
  const view = lessonView.value;
  if (view !== undefined && action.do === 'run') terminal.value = view.machine;
  tell({ kind: 'lesson-action', action });
}

/** The record of a lesson before the page was reloaded. It is handed out once, to the lesson that opens first. */
export function takeReloaded(): LessonRecord | undefined {
  const { lesson } = beforeReload;
  beforeReload.lesson = undefined;
  return lesson;
}

export function openLesson(file: UserFile, position: Position, seed = '1'): void {
  const reloaded = takeReloaded();
  openAs(file, reloaded?.name === file.name ? reloaded : { position, seed });
}

export function openAs(
  { name, text }: UserFile,
  { position, seed = '1', test, work }: Pick<LessonRecord, 'position' | 'seed' | 'test' | 'work'>,
): void {
  shownScore.value = undefined;
  const skipsWaits = prefersReducedMotion.value;
  replay({ kind: 'open-lesson', file: { name, text }, position, seed, test, work, skipsWaits });
}

/** Opens a teacher's lesson from this computer. Its link holds its text. */
export async function openFile(file: UserFile): Promise<void> {
  // Ignore a text that is too long for a link, because the worker rejects that lesson anyway.
  const data = await packText(file.text).catch(() => '');
  await replace(() => inPlaceOfLesson(() => openOwn(file, { lesson: 'text', data })));
}

/**
 * Prepares to replace the open lesson. That counts as a loss of work if the learner has run commands of their own in an
 * unfinished step. It does not in the final test, which keeps the commands and answers.
 */
export function inPlaceOfLesson(apply: () => void): Replacement {
  const view = lessonView.value;
  const hasWork = view?.hasDetour === true && view.state.phase === 'working' && !view.isTest;
  return { loss: hasWork ? { what: 'swarm' } : undefined, apply };
}

/** The teacher's lessons that the worker has been given, by name. Each is listed once it has opened. */
const unlisted = new Map<string, UserFile & { readonly source: LessonSource }>();
/** The name of the teacher's lesson that was last sent to the worker, until the worker has answered. */
let awaited: string | undefined;

/** Opens a teacher's lesson at the link's step, or else where the learner left it. */
export function openOwn(file: UserFile, { position, seed, ...source }: LessonLink): void {
  let { name } = file;
  while (isPacked(name)) name = `./${name}`;
  unlisted.set(name, { ...file, name, source });
  awaited = name;
  const { step = 1 } = progress.value.lessons.get(titleIn(file.text)) ?? {};
  openLesson({ ...file, name }, position ?? { step: step - 1 }, seed);
}

/** A lesson of the course, or a teacher's. Its progress is stored under `key`, or else under `name`. */
export type Resumable = UserFile &
  Partial<Pick<OwnLesson, 'key' | 'seed'>> & { readonly title: string; readonly isExercise?: boolean };

export function reachedIn({ name, key = name }: Resumable): LessonProgress | undefined {
  return progress.value.lessons.get(key);
}

/** Opens a lesson at the step where the learner left it, and an exercise with the seed of the next attempt. */
export function resume(lesson: Resumable): void {
  const { step = 1, seed = lesson.seed } = reachedIn(lesson) ?? {};
  openLesson(lesson, { step: step - 1 }, seed);
}

/** Starts the open exercise again with the next seed. */
export function openNextVariant(seed: string): void {
  const file = current.value ?? currentOwn.value;
  if (file !== undefined) openLesson(file, { step: 0 }, nextSeed(seed));
}

export function closeLesson(): void {
  tell({ kind: 'close-lesson' });
  tell({ kind: 'speed', speed: pace.value });
}

effect(() => {
  const wanted = language.value;
  loadCourse(wanted).then(
    (lessons) => {
      if (language.peek() === wanted) course.value = lessons;
    },
    () => notify({ what: 'no lessons' }),
  );
});

effect(() => {
  const lesson = current.value ?? (currentOwn.value?.zh && currentOwn.value);
  if (lesson !== undefined)
    tell({ kind: 'translate-lesson', file: { name: lesson.name, text: lesson.text } });
});

// The worker answers a replay with a view, or with a notice if it fails.
function onAnswer(): void {
  awaited = undefined;
  isPreparing.value = false;
  awaitsExercise.value = false;
}
effect(() => {
  const view = lessonView.value;
  if (view === undefined) {
    isPreparing.value = false;
    return;
  }
  const file = unlisted.get(view.name);
  unlisted.delete(view.name);
  if (file !== undefined) listLesson({ ...file, title: view.lesson.title, key: view.lesson.title });
  if (view.name === (awaited ?? view.name)) onAnswer();
});
effect(() => {
  if (notices.value.length === 0) return;
  unlisted.delete(awaited ?? '');
  onAnswer();
});

const machine = computed(() => lessonView.value?.machine);
effect(() => {
  if (machine.value !== undefined) terminal.value = machine.value;
});

/** The names to highlight, joined into a string so that the diagram is redrawn only when they change. */
const names = computed(() => (lessonView.value === undefined ? '' : namesIn(lessonView.value).join(' ')));
effect(() => {
  namedInLesson.value = new Set(names.value.split(' '));
});

effect(() => {
  forReload.lesson = lessonView.value?.record;
});

// Show the lesson again once its repair or checklist is done, because on a phone the terminal hides the lesson.
const isSolved = computed(() => {
  const view = lessonView.value;
  return view?.state.phase === 'done' && (view.isRepair || view.checklist !== undefined);
});
effect(() => {
  if (isSolved.value) showLessons();
});

// During a lesson, "Share" copies the link to the lesson. Once the lesson is over, it shares the swarm instead.
effect(() => {
  const view = lessonView.value;
  const isOver = view?.state.phase === 'done' && isLastStep(view);
  const isShown = branches.value[shown.value]?.isLesson === true;
  lessonToShare.value = isRepairing.value || (isShown && !isOver) ? fragment.value : undefined;
});

export function isLastStep({ lesson, state }: LessonView): boolean {
  return state.position.whatIf !== undefined || state.position.step + 1 === lesson.steps.length;
}

/** The progress that was last stored for the open lesson. Most changes of the view leave it as it is. */
let recorded = '';
effect(() => {
  const view = lessonView.value;
  if (view === undefined || view.isTest) return;
  const { name, lesson, state, seed } = view;
  const isIncluded = courseName(name) !== undefined && !name.includes('.');
  const key = isIncluded ? name : (currentOwn.peek()?.key ?? lesson.title);
  const reached = progressAt(lesson, state, seed);
  const text = JSON.stringify([key, reached]);
  if (text !== recorded && reached !== undefined)
    updateProgress((before) => withLesson(before, key, reached));
  recorded = text;
});

/**
 * The names to highlight: the nodes among the step's subjects. If the step has no subjects, the words of its
 * title and of its instructions or, once the step has ended, of its result.
 */
function namesIn({ lesson, state }: LessonView): readonly string[] {
  const section = sectionAt(lesson, state.position);
  if (section === undefined) return [];
  if (section.subjects.length > 0)
    return section.subjects.flatMap(({ kind, name }) => (kind === 'node' ? name : []));
  const blocks = state.phase === 'working' || state.phase === 'differs' ? section.before : section.after;
  const prose = blocks.flatMap((block) => (block.kind === 'prose' ? [block.prose] : []));
  return inlinesIn([{ kind: 'paragraph', content: section.title }, ...prose]).flatMap(possibleNamesIn);
}

/** The words that may be names. Outside of code, only a word that ends in a digit counts, such as `web.1`. */
function possibleNamesIn(inline: Inline): readonly string[] {
  if ('content' in inline) return [];
  const words = inline.text.match(/\w(?:[\w.-]*\w)?/g) ?? [];
  return inline.kind === 'code' ? words : words.filter((word) => /\d$/.test(word));
}
