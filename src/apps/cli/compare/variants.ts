// Reads the values of `--vary`, and combines them.

import { asUsageError, UsageError } from '../../../lab/base/failure.ts';
import { settingName } from '../../../lab/setup/settings.ts';
import { readCsvRecord } from '../../../simulation/docker/command-line/csv.ts';
import { attempt, ParseFailure } from '../../../simulation/model/failure.ts';
import type { ComparisonRow } from '../../../tools/report/comparison.ts';
import { readSettings } from '../../../tools/run/settings.ts';

const maxVariants = 100;

export type Values = ComparisonRow['values'];

/**
 * Every combination of a file with one value of each name. The last name changes fastest.
 * @param files empty unless several are compared
 * @throws UsageError for a malformed list or setting, and for too many variants
 */
export function combinationsOf(vary: readonly string[], files: readonly string[]): readonly Values[] {
  const lists = vary.map((text) => [settingName(text), valuesOf(text)] as const);
  const [repeated] = lists.find(([name], i) => lists.findIndex(([other]) => other === name) < i) ?? [];
  if (repeated !== undefined)
    throw new UsageError(`--vary ${repeated} is given twice: put its values in one list`);
  for (const [name, values] of lists)
    asUsageError(() => readSettings(settingsIn(values.map((value) => [name, value]))));
  const all = files.length > 0 ? [['file', files] as const, ...lists] : lists;
  requireFew(all.reduce((size, [, values]) => size * values.length, 1));
  return all.reduce<readonly Values[]>(
    (rows, [name, values]) => rows.flatMap((row) => values.map((value): Values => [...row, [name, value]])),
    [[]],
  );
}

/** An empty value leaves the test as it is written. */
export function settingsIn(values: Values): readonly string[] {
  return values.flatMap(([name, value]) => (value === '' ? [] : `${name}=${value}`));
}

/** The list is CSV, as in Docker's flags, so double quotes protect the commas of a value. */
function valuesOf(text: string): readonly string[] {
  const name = settingName(text);
  const items = attempt(ParseFailure, () => readCsvRecord(text.slice(name.length + 1))) ?? [];
  if (items.every((item) => item === ''))
    throw new UsageError(
      `--vary ${name} needs a list such as ${name}=A,B or ${name}=2..6, with double quotes around a value that has a comma`,
    );
  const given = items.filter((item) => item !== '');
  // Only the first part of `HOSTS=a,b` has a key. The message omits the rest, which may be part of a password.
  if (given[0]?.includes('=') && given.some((item) => !item.includes('=')))
    throw new UsageError(
      `--vary ${name} has a value with a comma: put double quotes around it, as in '${name}="KEY=a,b",KEY=c'`,
    );
  const values = items.flatMap((item) => {
    const [, from, to] = /^(\d+)\.\.(\d+)$/.exec(item) ?? [];
    if (from === undefined) return item;
    const length = Number(to) - Number(from) + 1;
    if (length < 1)
      throw new UsageError(`--vary ${name}=${item} ends before it begins: write ${to}..${from}`);
    requireFew(length);
    return Array.from({ length }, (_, i) => String(Number(from) + i));
  });
  return [...new Set(values)];
}

function requireFew(variants: number): void {
  if (variants > maxVariants)
    throw new UsageError(
      `--vary gives ${variants} variants, and the limit is ${maxVariants}: give fewer values`,
    );
}
