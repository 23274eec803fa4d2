// The file of `--csv`.

import { OutputFile } from '../../tools/io/output-file.ts';
import { outputKinds } from '../../tools/io/output-kinds.ts';
import type { CsvRow } from '../../tools/report/figures.ts';

export type CsvWriter = (rows: readonly CsvRow[]) => Promise<void>;

/**
 * Empties the file at once, so that a command that fails or is killed leaves no figures of an earlier run.
 * @returns undefined without the flag
 * @throws ScenarioFailure as `OutputFile` does
 */
export function openCsv(path: string | undefined): CsvWriter | undefined {
  if (path === undefined) return undefined;
  const file = new OutputFile('--csv', path, outputKinds.csv);
  file.writeDraft('');
  return async (rows) => file.write((await import('../../tools/report/csv.ts')).csvText(rows));
}
