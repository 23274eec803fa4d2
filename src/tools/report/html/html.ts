// Builds HTML from templates. Every string is escaped, so users' text cannot become markup.

import { printable } from '../printable.ts';

export interface Html {
  readonly markup: string;
}

/** `false` and `undefined` are left out. */
export type Content = Html | string | number | false | undefined | readonly Content[];

/** Put quotes around every attribute that has a value in it. Line breaks of the template become spaces. */
export function html(template: TemplateStringsArray, ...values: readonly Content[]): Html {
  return { markup: template.map((part, i) => part.replace(/\n\s*/g, ' ') + markupOf(values[i])).join('') };
}

function markupOf(content: Content): string {
  if (content === undefined || content === false) return '';
  if (typeof content !== 'object') return escaped(String(content));
  return 'markup' in content ? content.markup : content.map(markupOf).join('');
}

/** Control characters, and those that reverse the text around them, are shown by their codes. */
function escaped(text: string): string {
  return text
    .replace(/[^\n\t]+/g, printable)
    .replace(/\p{Bidi_Control}/gu, (char) => `\\u${char.charCodeAt(0).toString(16).padStart(4, '0')}`)
    .replace(/[&<>"']/g, (char) => `&#${char.charCodeAt(0)};`);
}

/** A share from 0 to 1 as a CSS length. */
export function percent(share: number): string {
  return `${Number((100 * share).toFixed(2))}%`;
}
