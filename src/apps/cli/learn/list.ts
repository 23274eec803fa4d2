// `swarmlab learn` without a name: the course, with the learner's progress.

import type { Screen } from '../../../lab/base/screen.ts';
import { clipped, padded, widthOf } from '../../../lab/base/wrap.ts';
import { messages } from '../../../tools/lessons/catalogue/texts.ts';
import { nextItem, scoreOf } from '../../../tools/lessons/final-test.ts';
import type { Language } from '../../../tools/lessons/lesson.ts';
import { LessonPrinter } from '../../../tools/lessons/printer.ts';
import type { Progress } from '../../../tools/lessons/progress.ts';
import { type CourseEntry, course, fileIn, readLesson } from './lesson-files.ts';

interface Item {
  /** The mark and the number. */
  readonly label: string;
  readonly title: string;
  readonly isDone: boolean;
  /** Set if the learner has stopped in the middle. */
  readonly stop: { readonly step: number; readonly of: number } | undefined;
}

/** The list has one column, or two if it is too long for the screen. */
export function courseList(progress: Progress, language: Language, screen: Screen | undefined): string {
  const words = messages[language];
  const entries = course();
  const items = (isExercise: boolean): Item[] =>
    entries
      .filter((entry) => entry.isExercise === isExercise)
      .map((entry) => itemOf(entry, progress, language));
  const parts = [
    { heading: words.course, items: items(false) },
    { heading: words.exercises, items: items(true) },
  ];
  const score = progress.tests
    .filter((test) => nextItem(test) === undefined)
    .map(scoreOf)
    .at(-1);
  const next = entries.find(({ name }) => progress.lessons.get(name)?.done !== true);
  const render = (printItems: (printer: LessonPrinter, items: readonly Item[]) => void): string => {
    let text = '';
    const printer = new LessonPrinter((part) => {
      text += part;
    }, screen);
    for (const { heading, items } of parts) {
      printer.message(heading, 'bold');
      printItems(printer, items);
    }
    printer.message(words.testOffer + (score ? ` [${words.score(score.points, score.of)}]` : ''));
    printer.message(next === undefined ? words.courseDone : words.start(next.id));
    return text;
  };
  const long = render((printer, items) =>
    printer.labelled(items.map((item) => [item.label, longTitle(item, language)])),
  );
  if (screen === undefined || long.split('\n').length <= screen.rows()) return long;
  const short = render((printer, items) => printer.verbatim(twoColumns(items, screen.columns())));
  return short.replace(/^\n/gm, '');
}

function itemOf({ id, name, folder }: CourseEntry, { lessons }: Progress, language: Language): Item {
  const { title, steps } = readLesson(fileIn(folder, language));
  const { step = 1, done = false } = lessons.get(name) ?? {};
  const isStarted = !done && step > 1 && step <= steps.length;
  return {
    label: `${done ? '✓' : ' '} ${id.padStart(3)}  `,
    title,
    isDone: done,
    stop: isStarted ? { step, of: steps.length } : undefined,
  };
}

function longTitle({ title, isDone, stop }: Item, language: Language): string {
  const words = messages[language];
  if (isDone) return `${title} [${words.done}]`;
  return stop === undefined ? title : `${title} [${words.atStep(stop.step, stop.of)}]`;
}

function twoColumns(items: readonly Item[], columns: number): string[] {
  const height = Math.ceil(items.length / 2);
  const left = items.slice(0, height).map((item) => cellOf(item, Math.floor(columns / 2)));
  const width = Math.max(...left.map(widthOf)) + 1;
  const right = items.slice(height).map((item) => cellOf(item, columns - width));
  return left.map((cell, i) => (padded(cell, width) + (right[i] ?? '')).trimEnd());
}

/** A title that is too long loses its end. */
function cellOf({ label, title, stop }: Item, width: number): string {
  const status = stop === undefined ? '' : ` [${stop.step}/${stop.of}]`;
  const room = width - widthOf(label + status);
  return label + clipped(title, room) + status;
}
