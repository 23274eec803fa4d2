// Finds stray characters that make Docker reject a compose file, so that a hint can name them. Docker's error does not.

import { parseDocument } from 'yaml';

/**
 * Patterns and hints for characters that copy and paste leaves in a file: a no-break space or a tab where YAML needs a
 * space (in the indentation, or after a key or a dash), and a Markdown code fence.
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
  // Look for tabs and code fences only if the YAML is invalid, because a block scalar may well contain them.
  const hasSyntaxError = parseDocument(text, { uniqueKeys: false }).errors.length > 0;
  for (const [pattern, remedy] of hasSyntaxError ? strayCharacters : strayCharacters.slice(0, 1)) {
    const index = text.search(pattern);
    if (index < 0) continue;
    const line = text.slice(0, index).split('\n').length;
    return { line, hint: `Line ${line} ${remedy}.` };
  }
  return undefined;
}
