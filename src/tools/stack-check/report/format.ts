// Formatting that all reports of a stack check share.

import { printable } from '../../brief/printable.ts';

export { printable };

export function seconds(time: number): string {
  return `${rounded(time)} s`;
}

/** Seconds, with a tenth only below ten. */
export function rounded(time: number): number {
  return time < 10 ? Math.round(time * 10) / 10 : Math.round(time);
}

/** Escapes Markdown syntax in names and messages. */
export function escapeMarkdown(text: string): string {
  return printable(text).replace(/[\\`*_[\]<>|#&~$]/g, '\\$&');
}

/** A Markdown code block, with a fence that the text cannot close. */
export function fenced(language: string, text: string): string {
  const fence = '`'.repeat(Math.max(2, ...(text.match(/`+/g) ?? []).map((run) => run.length)) + 1);
  return `${fence}${language}\n${text}\n${fence}`;
}
