// The reports of a stack check that CI systems read: JUnit XML, SARIF, and the annotations of GitHub Actions.

import { writeFileSync } from 'node:fs';
import { isAbsolute, relative, resolve, sep } from 'node:path';
import process from 'node:process';
import { pathToFileURL } from 'node:url';
import { ScenarioFailure } from '../../../lab/base/failure.ts';
import { checkWritable } from '../../../tools/io/session-file.ts';
import { settingsBeside } from '../../../tools/project/load/files.ts';
import { locator } from '../../../tools/project/load/locate.ts';
import { StackRejection } from '../../../tools/project/load/rejection.ts';
import type { Acceptance, Settings } from '../../../tools/project/load/settings.ts';
import type { ResultWithFixes } from '../../../tools/stack-check/fixes/fixed-result.ts';
import { annotationsOf } from '../../../tools/stack-check/report/annotations.ts';
import { errorJunit, reportJunit } from '../../../tools/stack-check/report/junit.ts';
import { errorProblem, type Problem, problemsOf } from '../../../tools/stack-check/report/problems.ts';
import { reportSarif } from '../../../tools/stack-check/report/sarif.ts';

export interface CiFlags {
  readonly junit?: string;
  readonly sarif?: string;
  readonly annotations?: boolean;
}

export class CiReports {
  readonly #path: string;
  readonly #flags: CiFlags;
  readonly #print: (line: string) => void;

  /**
   * @param path that of the first stack file
   * @param print prints an annotation
   * @throws ScenarioFailure if a report cannot be written, or would replace a stack file
   */
  constructor(path: string, flags: CiFlags, print: (line: string) => void) {
    const { junit, sarif } = flags;
    if (junit !== undefined) checkWritable(junit, '--junit');
    if (sarif !== undefined && /^$|\.ya?ml$/i.test(sarif))
      throw new ScenarioFailure('--sarif needs the name of the report to write, such as stack.sarif');
    if (sarif !== undefined) checkWritable(sarif, '--sarif');
    this.#path = path;
    this.#flags = flags;
    this.#print = print;
  }

  write(result: ResultWithFixes, { accept }: Settings): void {
    const [text, path] = settingsBeside(this.#path);
    const locate = locator([{ text, path }]);
    const entryPlace = (entry: Acceptance) => locate(['accept', accept.indexOf(entry)])?.place ?? {};
    this.#write(reportJunit(result, this.#path), problemsOf(result, this.#path, entryPlace));
  }

  /** @param message that of the error, with its place */
  writeError(message: string, error: ScenarioFailure): void {
    const file = this.#path;
    const problem =
      error instanceof StackRejection
        ? errorProblem(error.reason, { file, ...error.place })
        : errorProblem(error.message, { file });
    this.#write(errorJunit(file, message), [problem]);
  }

  #write(junitText: string, problems: readonly Problem[]): void {
    const { junit, sarif, annotations } = this.#flags;
    const placed = problems.map((problem) => ({ ...problem, file: inRepository(problem.file) }));
    if (junit !== undefined) writeFileSync(junit, junitText);
    if (sarif !== undefined) writeFileSync(sarif, reportSarif(placed, uriOf));
    if (annotations) for (const line of annotationsOf(placed)) this.#print(line);
  }
}

/** GitHub resolves paths from the root of the checkout, whatever the working directory of the step is. */
function inRepository(path: string): string {
  const inside = relative(process.env.GITHUB_WORKSPACE ?? '.', path).split(sep);
  return inside[0] === '..' ? resolve(path) : inside.join('/');
}

function uriOf(path: string): string {
  return isAbsolute(path) ? pathToFileURL(path).href : path.split('/').map(encodeURIComponent).join('/');
}
