// The file of `--html`. The code that draws a report is loaded only when one is written.

import { OutputFile } from '../../tools/io/output-file.ts';
import { outputKinds } from '../../tools/io/output-kinds.ts';
import { unfinished } from './junit-file.ts';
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
  readonly #file: OutputFile;
  readonly #title: string;

  /**
   * Replaces the report of an earlier run at once, because the process may be killed before it has its own.
   * @param words those of the command line after `swarmlab`, without flags
   * @returns undefined without the flag
   * @throws ScenarioFailure as `OutputFile` does
   */
  static async open({ html: path }: HtmlFlags, words: readonly string[]): Promise<HtmlFile | undefined> {
    if (path === undefined) return undefined;
    const file = new OutputFile('--html', path, outputKinds.html);
    const title = ['swarmlab', ...words].join(' ');
    file.writeDraft((await import('../../tools/report/html/page.ts')).errorHtml(title, unfinished));
    return new HtmlFile(file, title);
  }

  private constructor(file: OutputFile, title: string) {
    this.#title = title;
    this.#file = file;
  }

  write(text: string): void {
    this.#file.write(text);
  }

  async writeError(message: string): Promise<void> {
    this.write((await import('../../tools/report/html/page.ts')).errorHtml(this.#title, message));
  }
}
