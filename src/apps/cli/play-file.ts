// `swarmlab play --html`: writes the playground as one file.

import { readFileSync } from 'node:fs';
import { basename } from 'node:path';
import { inFile, ScenarioFailure, UsageError } from '../../lab/base/failure.ts';
import { fileText } from '../../lab/base/file-text.ts';
import { parseScript } from '../../lab/bash/syntax.ts';
import { readPlanList } from '../../lab/session/plan/plan-list.ts';
import { isPlan, readPlan } from '../../lab/session/plan/read.ts';
import { fileKindOf } from '../../tools/io/file-kind.ts';
import { startNextFile } from '../../tools/io/hiding/masks.ts';
import { print, printError } from '../../tools/io/output.ts';
import { OutputFile } from '../../tools/io/output-file.ts';
import { outputKinds } from '../../tools/io/output-kinds.ts';
import type { Lesson } from '../../tools/lessons/lesson.ts';
import { translationProblem } from '../../tools/lessons/lint.ts';
import { LessonError } from '../../tools/lessons/parse.ts';
import { Playthrough } from '../../tools/lessons/playthrough.ts';
import { causesOf } from '../../tools/lessons/variant.ts';
import { readBytes } from '../../tools/project/load/files.ts';
import { hiddenRecording } from '../../tools/run/hidden-recording.ts';
import { readPageFile, withStart } from '../serve/page-files.ts';
import {
  archiveOf,
  type FileStart,
  type OwnLesson,
  type OwnScenario,
  oneFileHtml,
} from '../web/one-file/format.ts';
import { course, readLesson } from './learn/lesson-files.ts';
import { type PlaySource, playSources } from './play-sources.ts';
import type { RunFlags } from './run/flags.ts';
import { recordFile } from './run/record-file.ts';

type Recorded = OwnScenario & { readonly hasFailed: boolean };

/**
 * @param args the lessons and scenarios to list first. Default: the services of `--swarm`, or else none
 * @throws ScenarioFailure if one cannot be read or run, or the target cannot be written
 */
export async function writePlayground(
  target: string,
  args: readonly string[],
  flags: RunFlags,
  present?: boolean,
): Promise<void> {
  const output = new OutputFile('--html', target, outputKinds.playground);
  const sources = playSources(args, (path) => output.isAt(path));
  if (present && (sources.length > 1 || sources.some(({ isLesson }) => isLesson)))
    throw new UsageError('--present shows one run: name one scenario, or remove --present');
  // Lessons are read first, so that a mistake in one is reported before any scenario runs.
  const lessons = lessonsOf(sources, flags);
  for (const { path, isLesson } of sources) if (isLesson) await checkSetup(path, flags.seed);
  if (sources.length > 1) sources.forEach(checkSyntax);
  const scenarios: Recorded[] = [];
  if (sources.length === 0 && flags.swarm !== undefined)
    scenarios.push(await scenarioOf(undefined, basename(flags.swarm), flags));
  for (const { path, name, isLesson } of sources)
    if (!isLesson) scenarios.push(await scenarioOf(path, name, flags));
  const start = startOf(lessons, scenarios);
  const own =
    start === undefined || 'world' in start
      ? undefined
      : { lessons, scenarios: withDistinctTitles(scenarios) };
  const html = await oneFileHtml(await archiveOf(readPageFile), start, own);
  // Write bytes, because text would have its passwords masked, and a mask could match a part of the compressed page.
  const content = Buffer.from(withStart(html, { present }));
  output.write(content);
  if (output.isStream) return;
  const names = sources.length > 1 ? ` with ${sources.map(({ name }) => name).join(', ')}` : '';
  print(
    `Wrote ${target} (${(content.length / 1e6).toFixed(1)} MB)${names}. Open it in a browser; it needs no server or network.`,
  );
}

/** The HTML file opens on its only lesson or scenario, or on the list if it has several. */
function startOf(lessons: readonly OwnLesson[], scenarios: readonly Recorded[]): FileStart | undefined {
  if (lessons.length + scenarios.length > 1) return { lesson: '#lesson=' };
  const [[lesson], [scenario]] = [lessons, scenarios];
  if (lesson === undefined) return scenario && { world: scenario, isPaused: scenario.hasFailed };
  const { name, seed } = lesson;
  return { lesson: `#${new URLSearchParams({ lesson: name, ...(seed !== undefined && { seed }) })}` };
}

/** Rejects a script with a syntax error, which would go unnoticed in a page with several files. */
function checkSyntax({ path, isLesson }: PlaySource): void {
  if (isLesson || fileKindOf(path) !== 'script') return;
  const { error } = parseScript(fileText(readBytes(path, path)));
  if (error !== undefined) throw new ScenarioFailure(`${path}:${error.line}: ${error.message}`);
}

/** @param file absent for the services of `--swarm` */
async function scenarioOf(file: string | undefined, name: string, flags: RunFlags): Promise<Recorded> {
  // Forget the passwords of the previous file, so that they do not change what is hidden in this one.
  startNextFile();
  const recorded = await recordFile(file, flags);
  if (recorded.hasMistake)
    throw new ScenarioFailure(
      `${file}: no page was written, because the scenario threw an error: correct it, or remove --html to see the run up to the error`,
    );
  const { text, difference } = await hiddenRecording(recorded.text).catch((error) => {
    throw inFile(file ?? flags.swarm ?? name, error);
  });
  if (difference !== undefined)
    printError(
      `warning: with its passwords hidden, the page does not replay the run of ${name}: ${difference}. To see the run with them, remove --html`,
    );
  const { title = name, zh } = (isPlan(text) ? readPlan(text) : readPlanList(text)?.[0])?.narration ?? {};
  // A script's title is the name of its file, so replace it with the given name, which may include a folder.
  return { name, title: title === basename(name) ? name : title, zh, text, hasFailed: recorded.hasFailed };
}

/** Reads the lessons. Their passwords are not hidden: a lesson is meant to be handed out, and its checks need them. */
function lessonsOf(sources: readonly PlaySource[], { seed, ...others }: RunFlags): readonly OwnLesson[] {
  const files = sources.filter(({ isLesson }) => isLesson);
  if (files[0] !== undefined && files.length === sources.length && Object.keys(others).length > 0)
    throw new UsageError(
      `${files[0].path} is a lesson, which takes only --seed: remove the other flags of a run`,
    );
  const included = course().map(({ name }) => name);
  const lessons = files.map(({ path, name, translation }) => {
    const lesson = checkedLesson(path);
    const zh = translation === undefined ? undefined : translationOf(translation, lesson, path);
    return { name, title: lesson.title, text: fileText(readFileSync(path)), seed, zh };
  });
  // Progress is stored under the title, and for a lesson of the course under its name.
  return withDistinctTitles(lessons, included).map(({ zh, ...lesson }, i) => {
    const suffix = lesson.title.slice(lessons[i]?.title.length);
    const key = included.includes(lesson.name) ? lesson.name : lesson.title;
    return { ...lesson, key, zh: zh && { ...zh, title: zh.title + suffix } };
  });
}

function checkedLesson(path: string): Lesson {
  try {
    return readLesson(path);
  } catch (error) {
    throw error instanceof LessonError ? new ScenarioFailure(error.message) : error;
  }
}

/** Plays a lesson's setup. Without a seed, it tries each cause of an exercise, because a student may get any. */
async function checkSetup(path: string, seed: string | undefined): Promise<void> {
  const lesson = checkedLesson(path);
  const variants = Array.from({ length: Math.max(1, causesOf(lesson).length) }, (_, i) => String(i + 1));
  for (const each of seed === undefined ? variants : [seed]) {
    let problem = '';
    const playthrough = new Playthrough(lesson, each, {
      onProblem: (line, message) => {
        problem = `${path}:${line}: the setup of the lesson fails with seed ${each}: ${message}`;
      },
      onAnswer: () => {},
      onWarnings: () => {},
    });
    if (!(await playthrough.playSetup())) throw new ScenarioFailure(problem);
  }
}

/** Reads a translation. It must have the same steps as the original, because the language can change within a step. */
function translationOf(path: string, original: Lesson, originalPath: string): OwnLesson['zh'] {
  const lesson = checkedLesson(path);
  const problem = translationProblem(lesson, original, originalPath);
  if (problem !== undefined) throw new ScenarioFailure(`${path}:${problem.line}: ${problem.message}`);
  return { title: lesson.title, text: fileText(readFileSync(path)) };
}

/** Adds the name to each title that occurs twice, or is `taken`. */
function withDistinctTitles<T extends Pick<OwnScenario, 'name' | 'title'>>(
  all: readonly T[],
  taken: readonly string[] = [],
): readonly T[] {
  return all.map((each) =>
    taken.includes(each.title) || all.some((other) => other !== each && other.title === each.title)
      ? { ...each, title: `${each.title} (${each.name})` }
      : each,
  );
}
