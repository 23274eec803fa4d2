// Finds the lessons and scenarios that the arguments of `swarmlab play --html` name, and gives each a short name.

import { existsSync, readdirSync, realpathSync } from 'node:fs';
import { basename, dirname, join, resolve, sep } from 'node:path';
import { ScenarioFailure } from '../../lab/base/failure.ts';
import { compareNames } from '../../lab/base/name-order.ts';
import { printError } from '../../tools/io/output.ts';
import { disk, existingSettings } from '../../tools/project/load/files.ts';
import { findStackFiles } from '../../tools/project/load/find-files.ts';
import { ProjectFolder } from '../../tools/project/load/folder.ts';
import { fileOrIncluded, includedScenario } from './included.ts';
import { findInCourse, isFolder } from './learn/lesson-files.ts';

export interface PlaySource {
  readonly path: string;
  /** The shortest suffix of its path that no other source has. A lesson of the course has its name in the course. */
  readonly name: string;
  readonly isLesson: boolean;
  /** The `zh.md` beside an `en.md`. */
  readonly translation?: string | undefined;
}

const markdown = /\.(?:md|markdown)$/i;
/** Names of files that are neither lessons nor scenarios, although their extensions would fit. */
const otherName =
  /^(?:readme|changelog|contributing|licen[sc]e)\b|\.(?:d|test|spec|config)\.[cm]?[jt]s$|^\./i;

/**
 * Returns the sources in the order of the arguments, without duplicates.
 * @param isTarget whether a path is the output file. A pattern can match that file when the command is repeated
 * @throws ScenarioFailure if an argument names nothing
 */
export function playSources(
  args: readonly string[],
  isTarget: (path: string) => boolean,
): readonly PlaySource[] {
  const named = args.flatMap(matchesOf);
  const files = named.filter((path) => named.length === 1 || !isTarget(path)).flatMap(filesOf);
  const paths = [...new Map(files.map((path) => [realpathSync(path), path])).values()];
  const translationOf = (path: string): string | undefined =>
    paths.find((other) => basename(path) === 'en.md' && resolve(other) === resolve(path, '../zh.md'));
  const translations = paths.map(translationOf);
  const originals = paths.filter((path) => !translations.includes(path));
  return originals.map((path) => ({
    path,
    name: courseNameOf(path) ?? shortName(path, originals),
    isLesson: markdown.test(path),
    translation: translationOf(path),
  }));
}

/** Expands `*` and `?` in a file's name, because the shells of Windows do not. */
function matchesOf(arg: string): readonly string[] {
  const [folder, name] = [dirname(arg), basename(arg)];
  if (existsSync(arg) || !/[*?]/.test(name)) return [arg];
  const pattern = new RegExp(
    `^(?!\\.)${name.replace(/[^\w]/g, (char) => ({ '*': '.*', '?': '.' })[char] ?? `\\${char}`)}$`,
  );
  const found = (isFolder(folder) ? readdirSync(folder) : []).filter((each) => pattern.test(each));
  if (found.length === 0) throw new ScenarioFailure(`${arg}: no file has such a name`);
  return found.sort(compareNames).map((each) => join(folder, each));
}

/** The files that an argument names. It is tried as a path, then as an included scenario, then as a course lesson. */
function filesOf(arg: string): readonly string[] {
  const lesson = existsSync(arg) || includedScenario(arg) !== undefined ? undefined : findInCourse(arg);
  const path = lesson?.folder ?? fileOrIncluded(arg);
  if (!existsSync(path)) throw new ScenarioFailure(`${path}: there is no such file`);
  return isFolder(path) ? filesIn(path) : [path];
}

/** The lessons and scenarios of a folder and its subfolders. A project is one scenario. */
function filesIn(path: string): readonly string[] {
  const folder = new ProjectFolder(disk, path);
  const files = folder.paths.filter((file) => isPlayable(file, folder));
  const isProject = existingSettings(path).length > 0 || findStackFiles(folder).length > 0;
  if (!isProject && files.length > 0) return files.map((file) => join(path, file));
  const lesson = files.find((file) => markdown.test(file) && /^```sh until\b/m.test(folder.text(file) ?? ''));
  if (lesson !== undefined)
    printError(
      `warning: ${path} has stack files, so it is played as one project. To add its lessons, name them, such as ${join(path, lesson)}`,
    );
  return [path];
}

/** Whether a file is a lesson or a scenario, and not a helper module or other data. */
function isPlayable(file: string, folder: ProjectFolder): boolean {
  if (otherName.test(basename(file))) return false;
  if (/\.[cm]?[jt]s$/.test(file))
    return /\bexport default\b|\bmodule\.exports\s*=/.test(folder.text(file) ?? '');
  if (/\.json$/.test(file)) return /"swarmlab"\s*:\s*"(?:plan|session)"/.test(folder.text(file) ?? '');
  return /\.(?:md|markdown|sh|bash|session)$/i.test(file);
}

function courseNameOf(path: string): string | undefined {
  const folder = resolve(path, '..');
  const entry = findInCourse(basename(folder));
  return entry?.folder === folder ? entry.name : undefined;
}

/** The shortest unique suffix of a path. The page shows this name, so it omits the rest of the author's path. */
function shortName(path: string, all: readonly string[]): string {
  const end = (of: string, length: number): string => resolve(of).split(sep).slice(-length).join('/');
  let length = /^(?:en|zh)\.md$/.test(basename(path)) ? 2 : 1;
  while (all.some((other) => other !== path && end(other, length) === end(path, length))) length += 1;
  return end(path, length);
}
