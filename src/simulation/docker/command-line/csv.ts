// CSV parser for the values of flags such as `--mount`, as strict as Go's encoding/csv.

import { ParseFailure } from '../../model/failure.ts';

/**
 * Parses the first CSV record. A quoted field may contain commas and newlines, and `""` for a quote.
 * @throws ParseFailure `EOF` if there is no record, or a message such as `parse error on line 1, column 8:
 * bare " in non-quoted-field`
 */
export function readCsvRecord(text: string): string[] {
  const start = /^(?:\r?\n)*/.exec(text)?.[0].length ?? 0;
  if (start === text.length) throw new ParseFailure('EOF');
  const fields: string[] = [];
  let at = start;
  for (;;) {
    if (text[at] === '"') {
      const [quoted, inside] = /^"((?:[^"]|"")*)"/.exec(text.slice(at)) ?? [];
      if (quoted === undefined || inside === undefined) throw misquoted(text, text.length, start);
      fields.push(inside.replaceAll('""', '"').replaceAll('\r\n', '\n'));
      at += quoted.length;
      if (!atEndOfField(text, at)) throw misquoted(text, at - 1, start);
    } else {
      const [plain = ''] = /^[^,\n]*/.exec(text.slice(at)) ?? [];
      const quote = plain.indexOf('"');
      if (quote >= 0) throw malformed(text, at + quote, start, 'bare " in non-quoted-field');
      at += plain.length;
      fields.push(at === text.length || text[at] === '\n' ? plain.replace(/\r$/, '') : plain);
    }
    if (text[at] !== ',') return fields;
    at++;
  }
}

/** Like `readCsvRecord`, but an empty string is an empty list. */
export function readCsvFields(text: string): string[] {
  return text === '' ? [] : readCsvRecord(text);
}

function atEndOfField(text: string, at: number): boolean {
  return at === text.length || /^(?:,|\r?\n|\r$)/.test(text.slice(at));
}

function misquoted(text: string, at: number, start: number): ParseFailure {
  return malformed(text, at, start, 'extraneous or missing " in quoted-field');
}

/** Lines count from 1, columns are bytes and count from 1. */
function malformed(text: string, at: number, start: number, reason: string): ParseFailure {
  const before = text.slice(0, at);
  const line = before.split('\n').length;
  const column = new TextEncoder().encode(before.slice(before.lastIndexOf('\n') + 1)).length + 1;
  const first = text.slice(0, start).split('\n').length;
  const record = first === line ? '' : `record on line ${first}; `;
  return new ParseFailure(`${record}parse error on line ${line}, column ${column}: ${reason}`);
}
