// The fixes in a report: as plain text, as Markdown and as a unified diff.

import { createTwoFilesPatch, FILE_HEADERS_ONLY } from 'diff';
import { wrapped } from '../../base/wrap.ts';
import { escapeMarkdown, printable } from '../report/format.ts';
import type { TextOptions } from '../report/text.ts';
import { type Patch, patchOf } from './change.ts';
import type { FindingWithFix, Fix, ResultWithFixes } from './fixed-result.ts';
import { blockLines, type Fragment, fragmentOf } from './yaml-fragment.ts';

/** The section that follows the findings. Empty if there are none. */
export function fixesText({ weaknesses }: ResultWithFixes, options: TextOptions): string {
  const { paint, columns = Number.POSITIVE_INFINITY } = options;
  const prose = (text: string): string => wrapped(printable(text), columns);
  const row = (label: string, text: string | undefined): readonly string[] =>
    text === undefined ? [] : [prose(`   ${label.padEnd(9)}${text}`)];
  const code = (heading: string, lines: readonly string[]): readonly string[] =>
    lines.length === 0
      ? []
      : [`   ${heading}`, ...lines.map((line) => `     ${paint('cyan', printable(line))}`)];
  return weaknesses
    .map(({ breaks, mend, holds, advice }, i) => {
      const subject = `${i + 1} (${breaks})`;
      if (mend === undefined) return [prose(`No verified fix for ${subject}.`), ...row('advice', advice)];
      const first = weaknesses.findIndex((other) => other.mend === mend);
      if (first < i)
        return [prose(`Fix for ${subject}: the same as for ${first + 1}.`), ...row('then', holds)];
      return [
        prose(`Fix for ${subject}:`),
        ...code('run on a manager:', mend.commands),
        ...code('merge into the file, and keep its other keys and list items:', yamlLines(mend)),
        ...removals(mend).map((text) => prose(`   remove ${text}`)),
        ...row('then', holds),
        ...row('but', mend.price),
      ];
    })
    .map((lines) => lines.join('\n'))
    .join('\n\n');
}

export interface FixPart {
  readonly heading: string;
  readonly code?: { readonly language: string; readonly lines: readonly string[] };
}

/** What the user has to do, step by step. */
export function fixParts(fix: Fix): readonly FixPart[] {
  const code = (heading: string, language: string, lines: readonly string[]): readonly FixPart[] =>
    lines.length === 0 ? [] : [{ heading, code: { language, lines } }];
  return [
    ...code('Run on a manager:', 'sh', fix.commands),
    ...code('Merge into the file, and keep its other keys and list items:', 'yaml', yamlLines(fix)),
    ...removals(fix).map((text) => ({ heading: `Remove ${text}.` })),
  ];
}

/** The paragraphs below one finding. */
export function fixMarkdown({ mend, holds, advice }: FindingWithFix): string {
  if (mend === undefined)
    return `No verified fix.${advice === undefined ? '' : ` Advice: ${escapeMarkdown(advice)}.`}`;
  return [
    ...fixParts(mend).flatMap(({ heading, code }) => [
      escapeMarkdown(heading),
      ...(code === undefined ? [] : [fenced(code.language, code.lines.map(printable).join('\n'))]),
    ]),
    ...(holds === undefined ? [] : [`Then ${escapeMarkdown(holds)}.`]),
    ...(mend.price === undefined ? [] : [`But ${escapeMarkdown(mend.price)}.`]),
  ].join('\n\n');
}

/** A unified diff for `patch -p0`. Empty if the texts are equal. */
export function unifiedDiff(path: string, original: string, fixed: string): string {
  if (original === fixed) return '';
  // `patch` ends a file name at a space, unless it is quoted.
  const name = /[\s"\\]/.test(path) ? JSON.stringify(path) : path;
  const options = { context: 3, headerOptions: FILE_HEADERS_ONLY };
  return createTwoFilesPatch(name, name, original, fixed, undefined, undefined, options);
}

/** A Markdown code block, with a fence that the text cannot close. */
export function fenced(language: string, text: string): string {
  const fence = '`'.repeat(Math.max(2, ...(text.match(/`+/g) ?? []).map((run) => run.length)) + 1);
  return `${fence}${language}\n${text}\n${fence}`;
}

function yamlLines({ changes }: Fix): readonly string[] {
  const toFragment = ({ value, keys, added }: Patch): Fragment => {
    if (value !== undefined) return fragmentOf(value);
    if (added.length > 0) return added.map(fragmentOf);
    return new Map([...keys].map(([key, child]) => [key, toFragment(child)]));
  };
  return blockLines(toFragment(patchOf(changes.filter(({ removes }) => !removes))), 2);
}

function removals({ changes }: Fix): readonly string[] {
  return changes
    .filter(({ removes }) => removes)
    .map(({ at, value }) => `the bind mount at ${String(value)} from ${at[1]}`);
}
