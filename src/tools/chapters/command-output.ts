// Shortens the output of a command for a chapter (a captioned section of a run, see record.ts).

import { isRecord } from '../../simulation/model/is-record.ts';
import { tableLines } from './table.ts';

const maxLines = 10;
const unlistedFields: readonly string[] = ['id', 'slot', 'message', 'labels'];

/** @param isReceipt whether the output only confirms a change. If so, only its last line of several words is kept */
export function shortOutput(
  warnings: string,
  printed: string | readonly unknown[],
  isReceipt: boolean,
): { readonly output: string; readonly omitted: number } {
  const own = printedLines(printed);
  const lines = [
    ...printedLines(warnings),
    ...(isReceipt ? own.filter((line) => line.includes(' ')).slice(-1) : own),
  ];
  const shown = lines.length > maxLines ? lines.slice(0, maxLines - 2) : lines;
  return { output: shown.join('\n'), omitted: lines.length - shown.length };
}

export function printedLines(printed: string | readonly unknown[]): readonly string[] {
  const lines = typeof printed === 'string' ? printed.split(/\r?\n/) : listingLines(printed);
  return lines.map((line) => line.trimEnd().replaceAll('\t', '  ')).filter((line) => line !== '');
}

function listingLines(items: readonly unknown[]): readonly string[] {
  const records = items.filter(isRecord);
  if (records[0] === undefined) return items.map(String);
  const fields = Object.keys(records[0]).filter((field) => !unlistedFields.includes(field));
  return tableLines([
    fields.map((field) => field.toUpperCase()),
    ...records.map((each) => fields.map((field) => String(each[field]))),
  ]);
}
