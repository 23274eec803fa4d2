// Writes the report file of `--html`. The HTML renderer is loaded only when a report is written.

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
 * Runs a command that may write an HTML report. If the user's input is invalid, the file shows that error.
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
   * Overwrites an earlier report with a placeholder at once, in case the process is killed before it ends.
   * @param words the arguments after `swarmlab`, without flags
   * @returns undefined without `--html`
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

  get path(): string {
    return this.#file.path;
  }

  write(text: string): void {
    this.#file.write(text);
  }

  async writeError(message: string): Promise<void> {
    this.write((await import('../../tools/report/html/page.ts')).errorHtml(this.#title, message));
  }
}
