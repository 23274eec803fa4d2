// `swarmlab run --chapters` and `--step`: prints a run as a story.

import process from 'node:process';
import { createInterface } from 'node:readline';
import { wrapped } from '../../../lab/base/wrap.ts';
import type { RecordedChapter } from '../../../tools/chapters/record.ts';
import { chapterTexts, pictureLegend } from '../../../tools/chapters/text.ts';
import { columnsOf, painter, print } from '../../../tools/io/output.ts';
import type { RunFlags } from './flags.ts';

const maxColumns = 100;

export async function printChapters(
  title: string,
  chapters: readonly RecordedChapter[],
  { step, isTour }: RunFlags,
): Promise<void> {
  const [paint, columns] = [painter(process.stdout), Math.min(columnsOf() ?? maxColumns, maxColumns)];
  print(wrapped(`${paint('bold', title)}\n${pictureLegend}`, columns));
  // Without a terminal, nobody could press Enter.
  const input =
    step && process.stdin.isTTY ? createInterface({ input: process.stdin, terminal: false }) : undefined;
  const answers = input?.[Symbol.asyncIterator]();
  for (const text of chapterTexts(chapters, { columns, paint, listsChecks: isTour !== true })) {
    print(`\n${text}`);
    if (answers === undefined) continue;
    print(paint('dim', '   Press Enter to continue.'));
    await answers.next();
  }
  input?.close();
}
