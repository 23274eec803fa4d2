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

/** The numbers that are string literals in the source, and the numbers in the texts of those rules. */
export function citedRules(): ReadonlySet<string> {
  const rules = rulesIn(textsIn('../docs/rules', '.md').join('\n'));
  const cited = new Set(textsIn('../src', '.ts').flatMap((code) => code.match(/(?<=')R-[A-Z]\d+(?=')/g) ?? []));
  // The loop also visits what it adds.
  for (const reference of cited) for (const next of rules[reference]?.match(/R-[A-Z]\d+/g) ?? []) cited.add(next);
  return cited;
}

export function ruleTexts(): Plugin {
  let cited: ReadonlySet<string>;
  return {
    name: 'rule-texts',
    enforce: 'pre',
    buildStart() {
      cited = citedRules();
    },
    load(id) {
      const [, path] = /^(.*\.md)\?rules$/.exec(id) ?? [];
      if (path === undefined) return undefined;
      const rules = Object.entries(rulesIn(readFileSync(path, 'utf8')));
      return `export default ${JSON.stringify(Object.fromEntries(rules.filter(([number]) => cited.has(number))))};`;
    },
  };
}
