// The file of `--html`. The code that draws a report is loaded only when one is written.

import { readFileSync, statSync, writeFileSync } from 'node:fs';
import { ScenarioFailure } from '../../lab/base/failure.ts';
import { checkWritable } from '../../tools/io/session-file.ts';
import type { CampaignReport } from '../../tools/report/campaign.ts';
import type { ToleranceContext } from '../../tools/report/tolerance.ts';
import type { ToleranceReport } from '../../tools/tolerance/result.ts';
import { reportingFailure } from './report-failure.ts';

export interface HtmlFlags {
  /** Where to write the HTML report. */
  readonly html?: string;
  /** The address of the playground to which the report links, in its text too. */
  readonly playground?: string;
}

/**
 * Runs a command that may write an HTML report. An error in what the user gave replaces the report.
 * @param words as for `HtmlFile.open`
 * @returns the exit code
 */
export function withHtmlFile(
  flags: HtmlFlags,
  words: readonly string[],
  command: (html: HtmlFile | undefined) => Promise<number>,
): Promise<number> {
  let html: HtmlFile | undefined;
  return reportingFailure(
    async () => {
      html = await HtmlFile.open(flags, words);
      return await command(html);
    },
    (message) => html?.writeError(message),
  );
}

export class HtmlFile {
  readonly #path: string;
  readonly #title: string;

  /**
   * Replaces the report of an earlier run at once, because the process may be killed before it has its own.
   * @param words those of the command line after `swarmlab`, without flags
   * @returns undefined without the flag
   * @throws ScenarioFailure if the file cannot be written, or is something else: `--html stack.yml` must not
   * replace the stack file
   */
  static async open({ html: path }: HtmlFlags, words: readonly string[]): Promise<HtmlFile | undefined> {
    if (path === undefined) return undefined;
    if (path === '') throw new ScenarioFailure('--html is empty: name a file, such as report.html');
    checkWritable(path, '--html');
    const isTaken = !/\.html?$/i.test(path) && statSync(path, { throwIfNoEntry: false })?.isFile() === true;
    if (isTaken && !/^(?:<!doctype html>|$)/.test(readFileSync(path, 'utf8')))
      throw new ScenarioFailure(
        `--html ${path}: that file is not a report; name the file to write, such as report.html`,
      );
    const file = new HtmlFile(path, ['swarmlab', ...words].join(' '));
    await file.writeError('The command has not finished.');
    return file;
  }

  private constructor(path: string, title: string) {
    this.#title = title;
    this.#path = path;
  }

  write(text: string): void {
    writeFileSync(this.#path, text);
  }

  readonly writeCampaign = async (summary: CampaignReport): Promise<void> => {
    this.write(await (await import('../../tools/report/campaign.ts')).campaignHtml(summary));
  };

  async writeTolerance(report: ToleranceReport, context: ToleranceContext): Promise<void> {
    this.write(await (await import('../../tools/report/tolerance.ts')).toleranceHtml(report, context));
  }

  async writeError(message: string): Promise<void> {
    this.write((await import('../../tools/report/page.ts')).errorHtml(this.#title, message));
  }
}
