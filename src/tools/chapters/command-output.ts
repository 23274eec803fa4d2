// Shortens what a command has printed to the part that a chapter shows.

import { isRecord } from '../../simulation/model/is-record.ts';
import { tableLines } from './table.ts';

const maxLines = 10;
const unlistedFields: readonly string[] = ['id', 'slot', 'message', 'labels'];

/** @param isReceipt whether the output only confirms a change, with an ID or with progress. Its last sentence is kept */
export function shortOutput(
  printed: string | readonly unknown[],
  isReceipt: boolean,
): { readonly output: string; readonly omitted: number } {
  const all = typeof printed === 'string' ? printed.split(/\r?\n/) : listingLines(printed);
  const lines = all.map((line) => line.trimEnd().replaceAll('\t', '  ')).filter((line) => line !== '');
  if (isReceipt) return { output: lines.findLast((line) => line.includes(' ')) ?? '', omitted: 0 };
  const shown = lines.length > maxLines ? lines.slice(0, maxLines - 2) : lines;
  return { output: shown.join('\n'), omitted: lines.length - shown.length };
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
