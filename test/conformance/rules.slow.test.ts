// The `rules` suite detects rules that nothing cites, and citations of rules that do not exist.

import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { pageOf } from '../../src/lab/explain/rule-page.ts';
import type { Source } from '../architecture/source.ts';
import { citationsOf } from './rules/citations.ts';
import { entriesOf, pageNames, readPage } from './rules/pages.ts';
import { checkPage, runRules } from './rules/run.ts';

const cited = (path: string, text: string): string[] => citationsOf({ path, text }).map(({ id }) => id);

function check(rules: readonly (readonly [string, string])[], citing: readonly Source[]) {
  const lines: string[] = [];
  const entries = rules.map(([id, text]) => ({ id, address: id.toLowerCase(), text }));
  const passed = checkPage((line) => lines.push(line), { name: 'plan', entries }, citing);
  return { passed, lines };
}

describe('the rules suite', () => {
  const rules = [
    ['R-R1', 'ticks'],
    ['R-R2', 'timeouts'],
    ['E-1', 'silence'],
  ] as const;
  const source = { path: 'src/simulation/raft/tick.ts', text: '// R-R1\n// R-R1, R-R2\n' };
  const test = { path: 'test/simulation/raft/tick.test.ts', text: "\nit('E-1: nothing', () => {});" };

  it('passes when every rule is cited, and shows where', () => {
    expect(check(rules, [source, test])).toEqual({
      passed: true,
      lines: [
        'R-R1    src/simulation/raft/tick.ts:1, src/simulation/raft/tick.ts:2',
        'R-R2    src/simulation/raft/tick.ts:2',
        'E-1     test/simulation/raft/tick.test.ts:2',
        'plan: 3 cited, 0 missing, 0 unknown',
      ],
    });
  });

  it('fails when a rule is never cited', () => {
    const { passed, lines } = check([...rules, ['R-R3', 'the planted rule']], [source, test]);
    expect(passed).toBe(false);
    expect(lines).toContain('R-R3    NOWHERE: the planted rule');
  });

  it('fails when a rule is cited that the page does not have', () => {
    const { passed, lines } = check(rules, [source, test, { path: 'src/late.ts', text: '// R-R4 R-S9' }]);
    expect(passed).toBe(false);
    expect(lines).toContain('R-R4    UNKNOWN: cited at src/late.ts:1');
  });

  it('fails on a page without rules', () => {
    expect(check([], [source]).passed).toBe(false);
  });

  it('shows the first few places only', () => {
    const text = '// R-R1\n'.repeat(5);
    const [line] = check([['R-R1', 'ticks']], [{ path: 'src/a.ts', text }]).lines;
    expect(line).toBe('R-R1    src/a.ts:1, src/a.ts:2, src/a.ts:3, and 2 more');
  });
});

describe('a citation', () => {
  it('matches a whole number, not a prefix of another', () => {
    expect(cited('src/a.ts', '// R-R11, XR-R2, E-3a, R-R4.')).toEqual(['R-R11', 'R-R4']);
  });

  it('identifies the page of an edge case', () => {
    expect(cited('src/a.ts', '// E-3, S-E4, S-E64b, O-E5, D-E6, S-E6a, O-E7b, XS-E8, E9')).toEqual([
      'E-3',
      'S-E4',
      'S-E64b',
      'O-E5',
      'D-E6',
    ]);
    expect(cited('test/a.test.ts', '// S-E8 to S-E10')).toEqual(['S-E8', 'S-E9', 'S-E10']);
  });

  it('may be a range in tests and in the table of differences', () => {
    expect(cited('test/a.test.ts', '// R-R8 to R-R10, E-5')).toEqual(['R-R8', 'R-R9', 'R-R10', 'E-5']);
    expect(cited('docs/reference/differences.md', '| Joins | absent | E-1 to E-2 |')).toEqual(['E-1', 'E-2']);
  });

  it('cannot be a range in source files, even across lines', () => {
    expect(cited('src/a.ts', '// R-R1, R-R8 to\n// R-R10, R-R12')).toEqual(['R-R1', 'R-R12']);
  });

  it('counts on the page of differences only in rows that describe a difference', () => {
    const rows = ['R-R1 is hard.', '| Ticks | simplified | R-R2 |', '| Joins | real | R-R3 |'];
    expect(cited('docs/reference/differences.md', rows.join('\n'))).toEqual(['R-R2']);
  });
});

const pages = pageNames.map(readPage);
const everything = pages.flatMap(({ entries }) => entries);

/** Links of an entry to others: `[R-S5](#r-s5)`, `[R-O1](orchestration.md#r-o1)`. */
const link = /\[([^\]]+)\]\(([a-z]+\.md)?#([^)]+)\)/g;
/** A reference to the real source code, linked at the end of the page: `[raft/raft.go]`. */
const place = /\[([^\]]+\.[a-z]+)\](?!\()/g;

it('an entry is a list item with an anchor, and may span several lines', () => {
  const page =
    '# Page\n\n- <a id="r-s1"></a>**R-S1** One\n  fact.<br>\n  [a.go] `f`\n- <a id="r-s2"></a>**R-S2** Two.\n\nText.\n';
  expect(entriesOf(page)).toEqual([
    { id: 'R-S1', address: 'r-s1', text: 'One fact.<br> [a.go] `f`' },
    { id: 'R-S2', address: 'r-s2', text: 'Two.' },
  ]);
});

it('every number appears exactly once across the pages', () => {
  const ids = everything.map(({ id }) => id);
  expect(ids.filter((id, i) => ids.indexOf(id) !== i)).toEqual([]);
});

describe.each(pages)('the page $name', ({ name, entries }) => {
  const text = readFileSync(`docs/rules/${name}.md`, 'utf8');

  it('has a link anchor for every number', () => {
    expect(entries.length).toBe([...text.matchAll(/^- /gm)].length);
    for (const { id, address } of entries) expect(address).toBe(id.toLowerCase());
    for (const [whole, id = '', page = `${name}.md`, address = ''] of text.matchAll(link)) {
      if (!/\d/.test(address)) continue;
      const target = pages.find((each) => `${each.name}.md` === page)?.entries.find((each) => each.id === id);
      expect(target?.address, whole).toBe(address);
    }
  });

  it('is the page that explanations refer to', () => {
    const rules = entries.filter(({ id }) => id.startsWith('R-'));
    expect(rules.map(({ id }) => pageOf(id))).toEqual(
      rules.map(({ address }) => `docs/rules/${name}.md#${address}`),
    );
  });

  it('gives the real source of every rule, and the underlying rule of every edge case', () => {
    for (const entry of entries) {
      const places = [...entry.text.matchAll(place)].map(([, path = '']) => path);
      for (const path of places) expect(text).toContain(`\n[${path}]: https://`);
      expect(places.length > 0 || entry.text.match(link) !== null, entry.id).toBe(true);
    }
  });
});

it('every entry of every page has a citation', () => {
  const lines: string[] = [];
  const passed = runRules((line) => lines.push(line), pageNames);
  if (!passed) expect.fail(lines.filter((line) => /NOWHERE|UNKNOWN/.test(line)).join('\n'));
});
