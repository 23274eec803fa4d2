// `swarmlab learn`: lists the course, plays a lesson or an exercise, or gives the final test.

import { existsSync } from 'node:fs';
import process from 'node:process';
import { exitCodes } from '../../../lab/base/exit-codes.ts';
import { ScenarioFailure } from '../../../lab/base/failure.ts';
import { quoted } from '../../../lab/base/shell-words.ts';
import { equalData } from '../../../simulation/model/equal.ts';
import { HistoryFile } from '../../../tools/io/history-file.ts';
import { painter, print, printError } from '../../../tools/io/output.ts';
import { OutputFile } from '../../../tools/io/output-file.ts';
import { outputKinds } from '../../../tools/io/output-kinds.ts';
import { PipedConsole } from '../../../tools/io/piped-console.ts';
import { TerminalConsole } from '../../../tools/io/terminal-console.ts';
import { messages } from '../../../tools/lessons/catalogue/texts.ts';
import { drawTest, nextItem, scoreOf, testPosition, withAttempt } from '../../../tools/lessons/final-test.ts';
import type { Language } from '../../../tools/lessons/lesson.ts';
import { LessonError } from '../../../tools/lessons/parse.ts';
import type { LessonPlayer } from '../../../tools/lessons/player.ts';
import { LessonPrinter } from '../../../tools/lessons/printer.ts';
import { progressAt, progressText, testFor, withLesson, withTest } from '../../../tools/lessons/progress.ts';
import { nextSeed } from '../../../tools/lessons/seeds.ts';
import { hasVariants } from '../../../tools/lessons/variant.ts';
import { exitWhenStopped } from '../ending.ts';
import { userLanguage } from '../language.ts';
import { checkLessons } from './check.ts';
import { type DialogueOptions, LessonDialogue } from './dialogue.ts';
import { course, fileIn, findInCourse, isFolder, readLesson } from './lesson-files.ts';
import { courseList } from './list.ts';
import { readProgress, updateProgress } from './progress.ts';

export interface LearnFlags {
  readonly check?: boolean;
  readonly seeds: readonly string[];
  readonly seed?: string;
  readonly export?: string;
  readonly lang?: Language;
  readonly step?: number;
}

/** @returns the exit code */
export async function learnCommand(names: readonly string[], flags: LearnFlags): Promise<number> {
  const language = flags.lang ?? userLanguage();
  const [name, ...others] = names;
  try {
    if (flags.check === true) return await checkLessons(names, flags.seeds);
    if (others.length > 0) throw new LessonError('give one lesson to play, or --check to check several');
    if (flags.export !== undefined) {
      if (name !== undefined)
        throw new LessonError('--export writes all of your progress; leave out the lesson');
      exportProgress(flags.export, language);
    } else if (name === undefined) listLessons(language);
    else if (name === 'test' && !existsSync(fileIn(name, language))) await takeTest(language, flags);
    else await playLesson(name, language, flags);
    return exitCodes.passed;
  } catch (error) {
    if (!(error instanceof LessonError || error instanceof ScenarioFailure)) throw error;
    printError(error.message);
    return exitCodes.failed;
  }
}

function exportProgress(file: string, language: Language): void {
  new OutputFile('--export', file, outputKinds.progress).write(progressText(readProgress()));
  print(messages[language].exported(file));
}

function listLessons(language: Language): void {
  const { stdout } = process;
  const screen = {
    columns: () => stdout.columns || 80,
    rows: () => stdout.rows || 24,
    paint: painter(stdout),
  };
  stdout.write(courseList(readProgress(), language, stdout.isTTY ? screen : undefined));
}

async function playLesson(name: string, language: Language, flags: LearnFlags): Promise<void> {
  const { step, lang } = flags;
  const entry = findInCourse(name);
  const path = entry?.folder ?? name;
  const lesson = readLesson(isFolder(path) ? fileIn(path, language) : path);
  const stepCount = lesson.steps.length;
  if (step !== undefined && step > stepCount)
    throw new LessonError(`--step ${step}: the last step of this lesson is ${stepCount}`);
  const words = messages[lang ?? lesson.language];
  const key = entry?.name ?? lesson.title;
  // Piped input is written for a known starting point.
  const saved = process.stdin.isTTY ? readProgress().lessons.get(key) : undefined;
  const seed = flags.seed ?? saved?.seed ?? '1';
  const entries = course();
  const next = entry && entries[entries.findIndex((each) => each.name === entry.name) + 1];
  const offerNext = next?.isExercise ? words.nextExercise : words.nextLesson;
  const closing = [
    ...(hasVariants(lesson) ? [words.anotherVariant(quoted(name), nextSeed(seed))] : []),
    ...(next ? [offerNext(next.id, readLesson(fileIn(next.folder, language)).title)] : []),
  ];
  const onChange = (player: LessonPlayer): void => {
    const reached = progressAt(player.lesson, player.state, seed);
    if (reached !== undefined) updateProgress((progress) => withLesson(progress, key, reached));
  };
  const first = step ?? (saved !== undefined && saved.step <= stepCount ? saved.step : 1);
  await withConsole((play) => play({ lesson, words, seed, onChange, closing, isTest: false }, first - 1));
}

/** Continues the open test, or draws a new one. */
async function takeTest(language: Language, { seed, step }: LearnFlags): Promise<void> {
  if (step !== undefined) throw new LessonError('--step: the final test has no steps; leave the option out');
  const words = messages[language];
  const entries = course();
  const fileOf = (name: string) => fileIn(findInCourse(name)?.folder ?? name, language);
  let test = process.stdin.isTTY ? testFor(readProgress(), entries, seed) : drawTest(entries, seed ?? '1');
  await withConsole(async (play, printer) => {
    printer.message(words.testUsage, 'dim');
    for (let item = nextItem(test); item !== undefined; item = nextItem(test)) {
      const { name } = item;
      const index = test.items.indexOf(item);
      const lesson = readLesson(fileOf(name));
      const onChange = (player: LessonPlayer): void => {
        const before = test;
        test = withAttempt(test, name, player.lesson, player.state);
        const { answer, result } = test.items[index] ?? {};
        if (answer !== undefined && answer !== player.state.answer && player.answer(answer))
          printer.message(words.firstAnswer(answer + 1), 'yellow');
        if (equalData(test, before)) return;
        if (result?.isPassed === false) printer.message(words.noPoint, 'yellow');
        updateProgress((progress) => withTest(progress, test));
      };
      printer.message(words.testItem(index + 1, test.items.length), 'cyan');
      const options = { lesson, words, seed: item.seed, onChange, closing: [], isTest: true };
      if (!(await play(options, testPosition(lesson).step)) && nextItem(test) !== undefined) return;
    }
    const { points, of, repeat } = scoreOf(test);
    printer.message(words.score(points, of), 'bold');
    if (repeat.length === 0) return;
    printer.message(words.repeatLessons);
    printer.labelled(
      repeat.map((number) => [`${String(number).padStart(5)}  `, readLesson(fileOf(String(number))).title]),
    );
  });
}

type Play = (options: Omit<DialogueOptions, 'console'>, step: number) => Promise<boolean>;

/** Opens the console, on which `use` plays lessons one after another. */
async function withConsole(use: (play: Play, printer: LessonPrinter) => Promise<unknown>): Promise<void> {
  exitWhenStopped();
  let dialogue: LessonDialogue | undefined;
  const console = process.stdin.isTTY
    ? new TerminalConsole((line) => dialogue?.complete(line) ?? [[], ''], new HistoryFile())
    : new PipedConsole();
  const play: Play = (options, step) => {
    dialogue = new LessonDialogue({ ...options, console });
    return dialogue.run(step);
  };
  try {
    await use(play, new LessonPrinter(console.out, console.screen));
  } finally {
    console.close();
  }
}
