// Reads the values of `--vary`, and combines them.

import { asUsageError, ScenarioFailure, UsageError } from '../../../lab/base/failure.ts';
import { parseSchedule } from '../../../lab/session/faults/schedule.ts';
import { isVariableName, settingName } from '../../../lab/setup/settings.ts';
import { readCsvRecord } from '../../../simulation/docker/command-line/csv.ts';
import { attempt, ParseFailure } from '../../../simulation/model/failure.ts';
import type { ComparisonRow } from '../../../tools/report/comparison.ts';
import { readSettings } from '../../../tools/run/settings.ts';
import { flagsOfSettings } from '../flag-settings.ts';
import type { ComparedTest } from './variant.ts';

const maxVariants = 100;

export type Values = ComparisonRow['values'];

/**
 * Every combination of a file with one value of each name. The last name changes fastest.
 * @param files empty unless several are compared
 * @throws UsageError for a malformed list or setting, and for too many variants
 */
export function combinationsOf(
  { command, flags: { vary = [], set = [] } }: ComparedTest,
  files: readonly string[],
): readonly Values[] {
  const lists = vary.map((text) => [settingName(text), valuesOf(text)] as const);
  const [repeated] = lists.find(([name], i) => lists.findIndex(([other]) => other === name) < i) ?? [];
  if (repeated !== undefined)
    throw new UsageError(`--vary ${repeated} is given twice: put its values in one list`);
  const [fixed] = lists.find(([name]) => set.map(settingName).includes(name)) ?? [];
  if (fixed !== undefined)
    throw new UsageError(`${fixed} is both in --set and in --vary: remove it from one of them`);
  const varied = lists.flatMap(([name, values]) => settingsIn(values.map((value) => [name, value])));
  for (const text of [...set, ...varied])
    asUsageError(() => readSettings(flagsOfSettings(command, [text]).set ?? []));
  const all = files.length > 0 ? [['file', files] as const, ...lists] : lists;
  checkVariantCount(all.reduce((size, [, values]) => size * values.length, 1));
  return all.reduce<readonly Values[]>(
    (rows, [name, values]) => rows.flatMap((row) => values.map((value): Values => [...row, [name, value]])),
    [[]],
  );
}

/** Formats the values as `name=value` settings. It omits empty values, which leave the test as it is written. */
export function settingsIn(values: Values): readonly string[] {
  return values.flatMap(([name, value]) => (value === '' ? [] : `${name}=${value}`));
}

/** Parses the values of one `--vary`. The list is CSV, as in Docker's flags, so a value with commas needs quotes. */
export function valuesOf(text: string): readonly string[] {
  const name = settingName(text);
  const items = attempt(ParseFailure, () => readCsvRecord(text.slice(name.length + 1))) ?? [];
  if (items.every((item) => item === ''))
    throw new UsageError(
      `--vary ${name} needs a list such as ${name}=A,B or ${name}=2..6, with double quotes around a value that has a comma`,
    );
  if (name === 'faults') return [...new Set(schedulesIn(items))];
  const given = items.filter((item) => item !== '');
  // Reject an unquoted `HOSTS=a,b`, which was split at its comma. The message omits the value: it may be a password.
  if (!isVariableName(name) && given[0]?.includes('=') && given.some((item) => !item.includes('=')))
    throw new UsageError(
      `--vary ${name} has a value with a comma: put double quotes around it, as in '${name}="KEY=a,b",KEY=c'`,
    );
  const values = items.flatMap((written) => {
    const item = written.trim();
    const [, from, to] = /^(\d+)\.\.(\d+)$/.exec(item) ?? [];
    const [, first, last] = /^(\d+(?:\.\d+)?[a-z\d]*)\.\.(\d[\w.]*)$/i.exec(item) ?? [];
    if (first === undefined) return item;
    if (from === undefined)
      throw new UsageError(
        `--vary ${name}=${item} is no range of whole numbers: list durations and other values with commas, as in ${name}=${first},${last}`,
      );
    const length = Number(to) - Number(from) + 1;
    if (length < 1)
      throw new UsageError(`--vary ${name}=${item} ends before it begins: write ${to}..${from}`);
    checkVariantCount(length);
    return Array.from({ length }, (_, i) => String(Number(from) + i));
  });
  return [...new Set(values)];
}

/** Rejoins a schedule that was split between the machines of a fault, so `crash worker1,worker2` needs no quotes. */
function schedulesIn(items: readonly string[]): readonly string[] {
  const schedules: string[] = [];
  for (const item of items.map((each) => each.trim())) {
    // A schedule begins with a kind and its targets. A machine is followed by the end of its fault, or by its times.
    const isMachine = /^[^\s;]+(?:\s*(?:;|$)|\s+(?:at|for)\s)/.test(item) && !isSchedule(item);
    schedules.push(isMachine && schedules.at(-1) ? `${schedules.pop()},${item}` : item);
  }
  return schedules;
}

function isSchedule(text: string): boolean {
  return attempt(ScenarioFailure, () => parseSchedule('faults', text)) !== undefined;
}

function checkVariantCount(variants: number): void {
  if (variants > maxVariants)
    throw new UsageError(
      `--vary gives ${variants} variants, and the limit is ${maxVariants}: give fewer values`,
    );
}
