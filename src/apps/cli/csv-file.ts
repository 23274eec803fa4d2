// Writes the file of `--csv`, which has the figures of each run.

import { OutputFile } from '../../tools/io/output-file.ts';
import { outputKinds } from '../../tools/io/output-kinds.ts';
import type { CsvRow } from '../../tools/report/figures.ts';

export type CsvWriter = (rows: readonly CsvRow[]) => Promise<void>;

/**
 * Checks the file at once, and returns a function that writes it once the figures are known.
 * @returns undefined without the flag
 * @throws ScenarioFailure as `OutputFile` does
 */
export function openCsv(path: string | undefined): CsvWriter | undefined {
  if (path === undefined) return undefined;
  const file = new OutputFile('--csv', path, outputKinds.csv);
  return async (rows) => file.write((await import('../../tools/report/csv.ts')).csvText(rows));
}
