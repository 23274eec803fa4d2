// `swarmlab learn --check`: plays lessons over many seeds, and compares translations with their originals.

import { existsSync, readdirSync } from 'node:fs';
import { basename, dirname, join, relative, resolve } from 'node:path';
import process from 'node:process';
import { exitCodes } from '../../../lab/base/exit-codes.ts';
import { print } from '../../../tools/io/output.ts';
import { playProblems, slipProblems } from '../../../tools/lessons/check.ts';
import { needsOwnRun, type Problem, shapeProblems, translationProblem } from '../../../tools/lessons/lint.ts';
import { LessonError } from '../../../tools/lessons/parse.ts';
import { course, findInCourse, isFolder, readLesson } from './lesson-files.ts';

/** The name of a lesson's file in a folder with one file per language. */
const languageFile = /^[a-z]{2}(?:-[A-Za-z]+)?\.md$/;

/** @param names lessons of the course, files or folders; none for the whole course */
export async function checkLessons(names: readonly string[], seeds: readonly string[]): Promise<number> {
  const paths = names.length === 0 ? course().map(({ folder }) => folder) : names;
  const files = new Set(paths.flatMap((name) => filesOf(findInCourse(name)?.folder ?? name)).map(shortPath));
  let failed = 0;
  for (const file of files) {
    try {
      const { problems, method } = await checkFile(file, seeds, files);
      for (const { line, message, isWarning } of problems.toSorted((a, b) => a.line - b.line))
        print(`${file}:${line}: ${isWarning ? 'warning: ' : ''}${message}`);
      if (problems.every(({ isWarning }) => isWarning)) print(`${file}: passed (${method})`);
      else failed += 1;
    } catch (error) {
      if (!(error instanceof LessonError)) throw error;
      print(error.message);
      failed += 1;
    }
  }
  if (failed > 0) print(`${failed} of ${files.size} ${files.size === 1 ? 'file' : 'files'} failed`);
  return failed > 0 ? exitCodes.failed : exitCodes.passed;
}

/** The lessons in a folder and its subfolders, each original before its translations. */
function filesOf(path: string): string[] {
  if (!isFolder(path)) return [path];
  const files = readdirSync(path, { recursive: true, encoding: 'utf8' })
    .filter((name) => languageFile.test(basename(name)))
    .map((name) => join(path, name));
  const key = (file: string): string => join(dirname(file), basename(file).replace('en.md', '0'));
  return files.length === 0 ? [join(path, 'en.md')] : files.sort((a, b) => (key(a) < key(b) ? -1 : 1));
}

function shortPath(path: string): string {
  const short = relative(process.cwd(), path);
  return short.startsWith('..') ? resolve(path) : short;
}

async function checkFile(
  file: string,
  seeds: readonly string[],
  allFiles: ReadonlySet<string>,
): Promise<{ readonly problems: readonly Problem[]; readonly method: string }> {
  const lesson = readLesson(file);
  const problems = shapeProblems(lesson);
  const original = join(dirname(file), 'en.md');
  const methods: string[] = [];
  let seedsToPlay = seeds;
  let isTranslation = false;
  if (file !== original && languageFile.test(basename(file)) && existsSync(original)) {
    const difference = translationProblem(lesson, readLesson(original), original);
    if (difference !== undefined) return { problems: [...problems, difference], method: '' };
    methods.push('same commands as en.md');
    isTranslation = true;
    if (allFiles.has(original)) seedsToPlay = seeds.slice(0, needsOwnRun(lesson) ? 1 : 0);
  }
  if (seedsToPlay.length > 0)
    methods.push(`${seedsToPlay.length} ${seedsToPlay.length === 1 ? 'seed' : 'seeds'}`);
  // Drop a translation's warnings. They are about numbers that no proof (a block of hidden commands) verifies, and the
  // proofs are in the original.
  const played = (await playProblems(lesson, seedsToPlay)).filter(
    ({ isWarning }) => !(isTranslation && isWarning),
  );
  // `slipProblems` replays the lesson as a student who makes typing mistakes. Skip that after an error, and for a
  // translation whose original is checked too, because their commands are the same.
  const hasStudent = played.every(({ isWarning }) => isWarning) && !(isTranslation && allFiles.has(original));
  return {
    problems: [...problems, ...played, ...(hasStudent ? await slipProblems(lesson, seeds) : [])],
    method: methods.join(', '),
  };
}
