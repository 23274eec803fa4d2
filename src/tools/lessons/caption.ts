// What the captions of all subjects share.

import type { Language } from '../../lab/base/language.ts';

/** A sentence, or a part of one, in each language. */
export type Caption = Readonly<Record<Language, string>>;

/** Such as `a, b and c`. A name is the same in both languages. */
export function listed(items: readonly (string | Caption)[]): Caption {
  const en = items.map((item) => (typeof item === 'string' ? item : item.en));
  const zh = items.map((item) => (typeof item === 'string' ? item : item.zh));
  return {
    en: en.length < 2 ? en.join('') : `${en.slice(0, -1).join(', ')} and ${en.at(-1)}`,
    zh: zh.join('、'),
  };
}

/** Such as `1 task` and `2 tasks`. */
export function counted(count: number, noun: string): string {
  return `${count} ${noun}${count === 1 ? '' : 's'}`;
}
