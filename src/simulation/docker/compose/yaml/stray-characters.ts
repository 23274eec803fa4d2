// Finds the invisible cause of a rejected file, which Docker's message does not name.

import { parseDocument } from 'yaml';

/**
 * What copying leaves in a file: a code fence, or a character that looks like a space where YAML needs one, which is
 * in the indentation and after a key or a dash.
 */
const strayCharacters = [
  [
    /^(?:[^\S\n]*(?:- *)?|[^\n#:"']*: *)[\u00a0\u2007\u202f](?=.*\S)/m,
    'has a no-break space, which YAML does not take as a space: replace it',
  ],
  [/^ *\t(?=.*\S)/m, 'is indented with a tab, which YAML does not allow: use spaces'],
  [/^```/m, 'is a code fence of Markdown: remove it'],
] as const;

export function strayCharacterIn(text: string): { readonly line: number; readonly hint: string } | undefined {
  // Scripts in block scalars may well contain tabs.
  const hasSyntaxError = parseDocument(text, { uniqueKeys: false }).errors.length > 0;
  for (const [pattern, remedy] of hasSyntaxError ? strayCharacters : strayCharacters.slice(0, 1)) {
    const index = text.search(pattern);
    if (index < 0) continue;
    const line = text.slice(0, index).split('\n').length;
    return { line, hint: `Line ${line} ${remedy}.` };
  }
  return undefined;
}
