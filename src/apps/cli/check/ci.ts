// Writes the results of `swarmlab check` for CI systems: JUnit XML, SARIF, and the annotations of GitHub Actions.

import { isAbsolute, relative, resolve, sep } from 'node:path';
import process from 'node:process';
import { pathToFileURL } from 'node:url';
import type { ScenarioFailure } from '../../../lab/base/failure.ts';
import { OutputFile } from '../../../tools/io/output-file.ts';
import { outputKinds } from '../../../tools/io/output-kinds.ts';
import { settingsBeside } from '../../../tools/project/load/files.ts';
import { locator } from '../../../tools/project/load/locate.ts';
import { StackRejection } from '../../../tools/project/load/rejection.ts';
import type { Acceptance, Settings } from '../../../tools/project/load/settings.ts';
import type { ResultWithFixes } from '../../../tools/stack-check/remedies/fixed-result.ts';
import { annotationsOf } from '../../../tools/stack-check/report/annotations.ts';
import { errorJunit, reportJunit } from '../../../tools/stack-check/report/junit.ts';
import { errorProblem, type Problem, problemsOf } from '../../../tools/stack-check/report/problems.ts';
import { reportSarif } from '../../../tools/stack-check/report/sarif.ts';
import { openJunit, unfinished } from '../junit-file.ts';

export interface CiFlags {
  readonly junit?: string;
  readonly sarif?: string;
  readonly annotations?: boolean;
}

export class CiReports {
  readonly #path: string;
  readonly #junit: OutputFile | undefined;
  readonly #sarif: OutputFile | undefined;
  readonly #hasAnnotations: boolean;
  readonly #print: (line: string) => void;

  /**
   * Overwrites the reports of an earlier run at once, so that a killed process does not leave old results behind.
   * @param path the path of the first stack file
   * @param print prints an annotation
   * @throws ScenarioFailure if a report cannot be written, or would replace a stack file
   */
  constructor(path: string, flags: CiFlags, print: (line: string) => void) {
    const { junit, sarif, annotations = false } = flags;
    this.#junit = openJunit(junit);
    this.#sarif = sarif === undefined ? undefined : new OutputFile('--sarif', sarif, outputKinds.sarif);
    this.#sarif?.writeDraft(reportSarif([errorProblem(unfinished, { file: inRepository(path) })], uriOf));
    this.#path = path;
    this.#hasAnnotations = annotations;
    this.#print = print;
  }

  write(result: ResultWithFixes, { accept }: Settings): void {
    const [text, path] = settingsBeside(this.#path);
    const locate = locator([{ text, path }]);
    const entryPlace = (entry: Acceptance) => locate(['accept', accept.indexOf(entry)])?.place ?? {};
    this.#write(reportJunit(result, this.#path), problemsOf(result, this.#path, entryPlace));
  }

  /** @param message the error's message, including its location */
  writeError(message: string, error: ScenarioFailure): void {
    const file = this.#path;
    const problem =
      error instanceof StackRejection
        ? errorProblem(error.reason, { file, ...error.place })
        : errorProblem(error.message, { file });
    this.#write(errorJunit(file, message), [problem]);
  }

  #write(junitText: string, problems: readonly Problem[]): void {
    const placed = problems.map((problem) => ({ ...problem, file: inRepository(problem.file) }));
    this.#junit?.write(junitText);
    this.#sarif?.write(reportSarif(placed, uriOf));
    if (this.#hasAnnotations) for (const line of annotationsOf(placed)) this.#print(line);
  }
}

/** The path from the root of the checkout, as GitHub expects it. A path outside the checkout becomes absolute. */
function inRepository(path: string): string {
  const inside = relative(process.env.GITHUB_WORKSPACE ?? '.', path).split(sep);
  return inside[0] === '..' ? resolve(path) : inside.join('/');
}

function uriOf(path: string): string {
  return isAbsolute(path) ? pathToFileURL(path).href : path.split('/').map(encodeURIComponent).join('/');
}
