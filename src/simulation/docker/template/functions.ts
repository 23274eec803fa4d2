// The functions that docker adds to templates (docker/cli: templates/templates.go).

import { encodeJson } from '../../engine/encoding/json.ts';
import { define, type TemplateFunctions } from '../../model/template/builtins.ts';
import { type GoValue, invalid, slice, string, textOf } from '../../model/template/value.ts';
import { toJson } from './json.ts';

export const dockerFunctions: TemplateFunctions = new Map([
  ['json', define(['any'], ([value = invalid]) => string(encodeJson(toJson(value))))],
  ['split', define(['string', 'string'], ([text, by]) => strings(textOf(text).split(textOf(by))))],
  ['join', define(['[]string', 'string'], ([items, by]) => string(textsOf(items).join(textOf(by))))],
  ['title', define(['string'], ([text]) => string(title(textOf(text))))],
  ['lower', define(['string'], ([text]) => string(textOf(text).toLowerCase()))],
  ['upper', define(['string'], ([text]) => string(textOf(text).toUpperCase()))],
  [
    'pad',
    define(['string', 'int', 'int'], ([text, before, after]) => string(pad(textOf(text), before, after))),
  ],
  [
    'truncate',
    define(['string', 'int'], ([text, length]) => string(truncate(textOf(text), numberOf(length)))),
  ],
]);

/** In a table header, these functions return the column name unchanged. */
export const headerFunctions: TemplateFunctions = new Map([
  ['json', define(['string'], ([text = invalid]) => text)],
  ['split', define(['string', 'string'], ([text = invalid]) => text)],
  ['join', define(['string', 'string'], ([text = invalid]) => text)],
  ['title', define(['string'], ([text = invalid]) => text)],
  ['lower', define(['string'], ([text = invalid]) => text)],
  ['upper', define(['string'], ([text = invalid]) => text)],
  ['truncate', define(['string', 'int'], ([text = invalid]) => text)],
]);

function numberOf(value: GoValue | undefined): number {
  return value?.kind === 'integer' ? Number(value.value) : 0;
}

function strings(items: readonly string[]): GoValue {
  return slice(
    '[]string',
    items.map((item) => string(item)),
  );
}

function textsOf(value: GoValue | undefined): string[] {
  return value?.kind === 'slice' ? (value.items ?? []).map(textOf) : [];
}

/** Go's strings.Title: upper-cases the first letter of each word. */
function title(text: string): string {
  return text.replace(/(?<![\p{L}\p{Nd}_])\p{L}/gu, (letter) => letter.toUpperCase());
}

function pad(text: string, before: GoValue | undefined, after: GoValue | undefined): string {
  return text === '' ? '' : ' '.repeat(numberOf(before)) + text + ' '.repeat(numberOf(after));
}

function truncate(text: string, length: number): string {
  return text.length < length ? text : text.slice(0, length);
}
