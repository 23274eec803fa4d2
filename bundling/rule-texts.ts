// The page downloads only the texts of the rules that it can cite. The other rules and all source references stay in
// the manual.

import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import type { Plugin } from 'vite';

/** The rules of a page in docs/rules/ by their numbers, each on one line. */
export function rulesIn(markdown: string): Readonly<Record<string, string>> {
  const rules = markdown.matchAll(/<\/a>\*\*(R-[A-Z]\d+)\*\*([\s\S]*?)(?=<br>|\n\S|$)/g);
  return Object.fromEntries(
    Array.from(rules, ([, reference, text = '']) => [
      reference,
      text
        .replace(/\[([^\]]+)\]\([^)]+\)/g, '$1')
        .replace(/(^|\s)\*{1,2}([^*]+)\*{1,2}/g, '$1$2')
        .replace(/\s+/g, ' ')
        .trim(),
    ]),
  );
}

function textsIn(folder: string, extension: string): readonly string[] {
  const path = fileURLToPath(new URL(folder, import.meta.url));
  return readdirSync(path, { recursive: true, encoding: 'utf8' })
    .filter((name) => name.endsWith(extension))
    .map((name) => readFileSync(join(path, name), 'utf8'));
}

/** The rules whose numbers are string literals in the source, and the rules that their texts cite. */
export function citedRules(): Readonly<Record<string, string>> {
  const rules = rulesIn(textsIn('../docs/rules', '.md').join('\n'));
  const literals = textsIn('../src', '.ts').flatMap((code) => code.match(/(?<=')R-[A-Z]\d+(?=')/g) ?? []);
  const cited = new Set(literals);
  // The loop also visits what it adds.
  for (const number of cited) for (const next of rules[number]?.match(/R-[A-Z]\d+/g) ?? []) cited.add(next);
  return Object.fromEntries(Object.entries(rules).filter(([number]) => cited.has(number)));
}

export function ruleTexts(): Plugin {
  return {
    name: 'rule-texts',
    enforce: 'pre',
    load: (id) => (id.endsWith('.md?rules') ? `export default ${JSON.stringify(citedRules())};` : undefined),
  };
}
