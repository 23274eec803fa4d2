// The texts of the stack check in the page's language.

import type { Language } from '../../../lab/base/language.ts';
import { type Catalogue, english } from '../../../tools/stack-check/catalogue/english.ts';

/** The Chinese one is downloaded on first use. */
export async function catalogueOf(language: Language): Promise<Catalogue> {
  return language === 'zh'
    ? (await import('../../../tools/stack-check/catalogue/chinese.ts')).chinese
    : english;
}
