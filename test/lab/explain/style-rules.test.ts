// Tests that the style checks detect violations, and that long chains are shortened.

import { expect, test } from 'vitest';
import { chinese } from '../../../src/lab/explain/catalogue/chinese.ts';
import { draftExplanation } from '../../../src/lab/explain/explain.ts';
import { chainOf, type Explanation, type ExplanationLink } from '../../../src/lab/explain/explanation.ts';
import { RunRecord } from '../../../src/lab/explain/record.ts';
import { translationErrors } from './chinese.ts';
import { explainIn, play } from './harness.ts';
import { styleViolations } from './style-rules.ts';

const record = RunRecord.of(
  play({ managers: 1, workers: 2 }, (lab) => {
    lab.service.create('web', { image: 'nginx:1.27', constraints: ['node.role==worker'] });
    lab.untilConverged();
  }).world,
);
const good = explainIn(record, 'web.1');

/** The valid explanation, with a different sentence in its last link. */
function withSentence(sentence: string): Explanation {
  const last = good.chain.at(-1);
  if (last === undefined) throw new Error('a chain has links');
  return { ...good, chain: [...good.chain.slice(0, -1), { ...last, sentence }] };
}

test('a valid explanation has no violations', () => {
  expect(styleViolations(record, good)).toEqual([]);
});

test.each<[string, Explanation]>([
  ['no full stop', withSentence('The scheduler takes worker1')],
  ['no word: ', withSentence('The scheduler takes undefined.')],
  ['a hole', withSentence('The scheduler takes  worker1.')],
  ['nobody said "no such error"', withSentence('The scheduler says "no such error".')],
  ['the actor scheduler does not begin', withSentence('It takes worker1.')],
  ['the chain of web.1 has no root', { ...good, chain: good.chain.map(({ root: _, ...link }) => link) }],
  [
    'the root is a command, not a fault',
    { ...good, chain: good.chain.map((link) => (link.root ? { ...link, root: 'fault' } : link)) },
  ],
  ['does not start at the user', { ...good, chain: good.chain.slice(1) }],
  [
    'starts at another service',
    { ...good, chain: good.chain.map((link) => ({ ...link, facts: { command: 'docker service rm db' } })) },
  ],
  ['told before it happened', { ...good, chain: good.chain.map((link) => ({ ...link, at: 0 })) }],
  ['out of order', { ...good, chain: [...good.chain].reverse() }],
  ['7 links', { ...good, chain: Array.from({ length: 7 }, () => good.chain[0] ?? link(0)) }],
  [
    'is chosen and rejected',
    { ...good, nodes: good.nodes?.map((row) => ({ ...row, rejected: ['down'] })) ?? [] },
  ],
  ['no rule', { ...good, rule: { text: 'Yes.', tag: 'src', reference: 'somewhere' } }],
])('detects: %s', (fault, invalid) => {
  expect(styleViolations(record, invalid).join('\n')).toContain(fault);
});

test('detects gaps in the Chinese translation', () => {
  const draft = draftExplanation(record, 'web.1');
  expect(translationErrors(record, draft)).toEqual([]);
  const errors = translationErrors(record, draft, {
    ...chinese,
    placedBecause: () => '调度器 is 累了。',
  });
  expect(errors.join('\n')).toMatch(/^web\.1,.* is lost in Chinese.*\n"is" is left in Chinese/);
});

function link(at: number, root?: ExplanationLink['root']): ExplanationLink {
  return { at, actor: 'a', sentence: `a ${at}.`, facts: {}, event: at, ...(root && { root }) };
}

test('a long chain keeps its root and its end, and a short one keeps everything, in order', () => {
  const times = (chain: readonly ExplanationLink[]) => chain.map(({ at }) => at);
  const long = [1, 2, 3, 4, 5, 6, 7, 8].map((at) => link(at, at === 2 ? 'fault' : undefined));
  expect(times(chainOf(long))).toEqual([2, 4, 5, 6, 7, 8]);
  const late = [1, 2, 3, 4, 5, 6, 7, 8].map((at) => link(at, at === 7 ? 'command' : undefined));
  expect(times(chainOf(late))).toEqual([7, 8]);
  expect(times(chainOf([link(3), link(1, 'command'), link(2), link(3)]))).toEqual([1, 2, 3]);
});
