// Checks the Chinese translation of an explanation: every sentence must be translated and keep its names and
// numbers.

import type { Explanation } from '../../src/explain/explanation.ts';
import type { RunRecord } from '../../src/explain/record.ts';
import { told } from '../../src/web/page/texts/reasons.zh.ts';

/** Common English words, which reveal a sentence that was left untranslated. */
const english =
  /\b(the|of|is|are|was|has|have|had|and|or|to|in|on|it|its|for|with|not|no|than|that|which)\b/i;
/** Service names in tests that are also ordinary words in sentences. */
const ordinary = new Set(['job', 'other', 'old']);
/** Text that is not translated: quotations and command lines. */
const kept = [/“[^”]*”|"[^"]*"/g, /\b(docker|lab) [^。，]*/g];

export function translationErrors(record: RunRecord, explanation: Explanation): readonly string[] {
  const { line, chain, rule, next, ifOnly, youCan, nodes = [] } = explanation;
  const texts = [line, ...chain.map(({ sentence }) => sentence), rule?.text, next, ifOnly, youCan];
  const reasons = nodes.map(({ rejected }) => rejected.join('; ')).filter((each) => each !== '');
  const changes = nodes.flatMap((node) => node.ifOnly?.changes.join(', ') ?? []);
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
  return [
    ...texts.flatMap((words) => (words === undefined ? [] : [['text', words] as const])),
    ...reasons.map((words) => ['reasons', words] as const),
    ...changes.map((words) => ['changes', words] as const),
  ].flatMap(([kind, words]) => {
    const chinese = told(kind, words);
    if (chinese === undefined) return [`nobody has told it in Chinese: ${words}`];
    const lost = (words.match(/[\w:/.-]*\w/g) ?? []).filter(
      (word) => isKept(word) && !chinese.includes(word),
    );
    const own = kept.reduce((text, pattern) => text.replace(pattern, ''), chinese);
    const left = english.exec(errors.reduce((text, error) => text.replace(error, ''), own));
    return [
      ...(lost.length > 0 ? [`${lost.join()} is lost in Chinese: ${words} ${chinese}`] : []),
      ...(left === null ? [] : [`"${left[0]}" is left in Chinese: ${chinese}`]),
    ];
  });
}
