// Checks the Chinese translation of an explanation: every sentence must be translated and keep its names and
// numbers.

import { chinese } from '../../../src/lab/explain/catalogue/chinese.ts';
import { type Catalogue, english } from '../../../src/lab/explain/catalogue/english.ts';
import { type Draft, localize } from '../../../src/lab/explain/draft.ts';
import type { Explanation } from '../../../src/lab/explain/explanation.ts';
import type { RunRecord } from '../../../src/lab/explain/record.ts';

/** Common English words, which reveal a sentence that was left untranslated. */
export const englishWords =
  /\b(the|of|is|are|was|has|have|had|and|or|to|in|on|it|its|for|with|not|no|than|that|which)\b/i;
/** Service and machine names in tests that are also ordinary words in sentences. */
const ordinary = new Set(['job', 'other', 'old', 'free', 'client', 'registry']);
/** Text that is not translated: quotations, command lines and the name of a restart policy. */
const kept = [/“[^”]*”|"[^"]*"/g, /\b(docker|lab) [^。，]*/g, /on-failure/g];

function textsOf({
  line,
  details = [],
  chain,
  rule,
  next,
  ifOnly,
  youCan,
  since,
  nodes = [],
}: Explanation): readonly string[] {
  return [
    ...[
      line,
      ...details,
      ...chain.map(({ sentence }) => sentence),
      rule?.text,
      next,
      ifOnly,
      youCan,
      since?.what,
    ],
    ...nodes.flatMap((node) => [
      ...node.rejected,
      ...(node.ifOnly?.changes ?? []),
      ...node.checks.map(({ finding }) => finding),
    ]),
  ].filter((text) => text !== undefined);
}

export function translationErrors(
  record: RunRecord,
  draft: Draft,
  catalogue: Catalogue = chinese,
): readonly string[] {
  const translations = textsOf(localize(draft, catalogue));
  const errors = record
    .changesOf('task')
    .flatMap(({ event }) => (event.action === 'remove' ? [] : [event.after.status.err]));
  const names = new Set([
    ...record.world.hostNames(),
    ...record
      .changesOf('service')
      .map(({ event }) => (event.action === 'remove' ? event.before : event.after).spec.name),
  ]);
  const isKept = (word: string) => (names.has(word) && !ordinary.has(word)) || /\d/.test(word);
  return textsOf(localize(draft, english)).flatMap((words, i) => {
    const translated = translations[i] ?? '';
    const lost = (words.match(/[\w:/.-]*\w/g) ?? []).filter(
      (word) => isKept(word) && !translated.includes(word),
    );
    const own = kept.reduce((text, pattern) => text.replace(pattern, ''), translated);
    const left = englishWords.exec(errors.reduce((text, error) => text.replace(error, ''), own));
    return [
      ...(lost.length > 0 ? [`${lost.join()} is lost in Chinese: ${words} ${translated}`] : []),
      ...(left === null ? [] : [`"${left[0]}" is left in Chinese: ${translated}`]),
    ];
  });
}
