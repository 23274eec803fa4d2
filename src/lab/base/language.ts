// The languages of the texts for learners.

export type Language = 'en' | 'zh';

/** The language of a locale. Undefined if none of its variables is set. */
export function languageOf(variable: (name: string) => string | undefined): Language | undefined {
  const locale = variable('LC_ALL') || variable('LC_MESSAGES') || variable('LANG');
  if (!locale) return undefined;
  return locale.startsWith('zh') ? 'zh' : 'en';
}
