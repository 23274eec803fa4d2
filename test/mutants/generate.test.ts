// Tests of the generated mutants: which are made, their IDs, their probes and their summary.

import { runInNewContext } from 'node:vm';
import { expect, test } from 'vitest';
import { mutantsOf } from './generate.ts';
import { applyMutant } from './mutant.ts';
import { instrument } from './probes.ts';
import { type Result, summaryTable } from './report.ts';

const file = 'src/simulation/raft/sum.ts';
const source = `// Offsets count characters, not bytes: § 日本 🙂
function sum(items) {
  let total = 0;
  assert(items.every((item) => { return item ? true : true; }));
  next: for (const item of items) {
    if (item < 0) continue next;
    else item > 9 ? total++ : total += item;
  }
  if (total < 0) return unreachable(total);
  return total;
}
`;
const mutants = mutantsOf(file, source);

function evaluate(code: string, call: string): unknown {
  return runInNewContext(`${code}; ${call}`, { assert: () => {} });
}

test('every statement is deleted and every condition negated, except in declarations and assertions', () => {
  expect(mutants.map(({ title }) => title)).toEqual([
    'line 5: delete `next: for (const item of items) { ...`',
    'line 6: delete `if (item < 0) continue next; ...`',
    'line 6: negate `item < 0`',
    'line 6: delete `continue next;`',
    'line 7: delete `item > 9 ? total++ : total += item;`',
    'line 7: negate `item > 9`',
    'line 9: delete `if (total < 0) return unreachable(total);`',
    'line 9: negate `total < 0`',
    'line 10: delete `return total;`',
  ]);
  const sums = mutants.slice(0, 7).map((mutant) => evaluate(applyMutant(mutant, source), 'sum([2, 30])'));
  expect(sums).toEqual([0, 0, 0, 3, 0, 31, 3]);
});

test('IDs are unique, and survive new lines, reformatting and the same code in another function', () => {
  const edited = `function other(total) { return total; return total; }\n${source.replaceAll('  ', '\t')}`;
  const ids = mutantsOf(file, edited).map(({ id }) => id);
  expect(ids.slice(2)).toEqual(mutants.map(({ id }) => id));
  expect(new Set(ids).size).toBe(ids.length);
  expect(ids[1]).toMatch(/^raft\/sum:delete:[0-9a-f]{6}\.2$/);
});

test('probes record which mutants a run reaches, and do not change its result', () => {
  const probed = instrument(file, source, mutants);
  expect(evaluate(probed, 'sum([2, -1, 30])')).toBe(3);
  expect(evaluate(probed, 'sum([]); mutantProbes.join("")')).toBe('100000111');
  expect(evaluate(probed, 'sum([-1]); mutantProbes.join("")')).toBe('111100111');
  expect(evaluate(probed, 'sum([1]); mutantProbes.join("")')).toBe('111011111');
});

test('the summary leaves out only the equivalent mutants that nothing caught', () => {
  const results = mutants.slice(0, 5).map((mutant, i): Result => {
    const kind = (['violation', 'crash'] as const)[i];
    const failure = kind && { failure: { seed: 1, kind, property: '', found: '' } };
    return { mutant, campaign: { reached: 0, changed: [], skipped: [], ...failure } };
  });
  const equivalents = new Map(mutants.slice(1, 3).map(({ id }) => [id, 'a reason']));
  expect(summaryTable(results, equivalents).split('\n').at(-1)).toBe(
    '| total | 5 | 1 | not run | 2 (50%) | 1 | 0 |',
  );
});
