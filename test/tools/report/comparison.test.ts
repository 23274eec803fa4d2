// The layout of a comparison, its figures, and the text of `--csv`, from measurements that are written by hand.

import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { widthOf } from '../../../src/lab/base/wrap.ts';
import type { ComparisonRow } from '../../../src/tools/report/comparison.ts';
import { comparisonText } from '../../../src/tools/report/comparison-text.ts';
import { csvText } from '../../../src/tools/report/csv.ts';
import { csvCells, figuresJson, type RunFigures, tableFigures } from '../../../src/tools/report/figures.ts';
import { comparisonHtml } from '../../../src/tools/report/html/comparison.ts';
import { measurementLines, percentText } from '../../../src/tools/report/measurements.ts';
import { summariesOf } from '../../../src/tools/sweep/measurements.ts';
import { recordSummariesOf } from '../../../src/tools/sweep/records.ts';

/** A run with these outages, in which 5 of the 10 requests of each second fail. */
function runOf(seed: string, lengths: readonly number[], deploy?: number, isOver = true) {
  const total = lengths.reduce((sum, each) => sum + each, 0);
  const reading = {
    condition: 'web responds',
    outages: lengths.map((seconds) => ({ start: 0, seconds, isOver })),
    longest: Math.max(0, ...lengths),
    total,
    wasTrue: true,
    requests: { failed: 5 * total, sent: 10 * total },
  };
  return { seed, readings: [reading], records: deploy === undefined ? [] : [['deploy', deploy] as const] };
}

type Run = ReturnType<typeof runOf>;

function figuresOf(runs: readonly Run[]): RunFigures {
  const [measurements, records] = [summariesOf(runs), recordSummariesOf(runs)];
  return { scenario: undefined, seeds: runs.length, measurements, records };
}

function rowOf(runs: readonly Run[], ...values: ComparisonRow['values']): ComparisonRow {
  const bySeed = runs.map((run) => figuresOf([run]));
  return { values, verdict: 'held', figures: tableFigures(figuresOf(runs), bySeed) };
}

const cellsOf = ({ figures }: ComparisonRow) =>
  Object.fromEntries(figures.map((each) => [each.heading, each.text]));
const four = [runOf('1', [1, 1, 2], 10), runOf('2', [], -2), runOf('3', [8], 9), runOf('4', [4])];

describe('figures', () => {
  test('one seed has the number of its outages, and their total', () => {
    expect(cellsOf(rowOf([runOf('1', Array(28).fill(1), 0.1 + 0.2)]))).toEqual({
      outages: '28',
      total: '28s',
      longest: '1s',
      'failed requests': '140',
      share: '50%',
      deploy: '0.3',
    });
  });

  test('the means count every seed, and the percentiles only the affected seeds', () => {
    expect(cellsOf(rowOf(four))).toEqual({
      'seeds affected': '3 of 4',
      'mean total': '4s',
      median: '4s',
      '90th percentile': '8s',
      longest: '8s',
      'mean failed requests': '20',
      share: '50%',
      deploy: '9 (-2 to 10) in 3 of 4 seeds',
    });
    expect(summariesOf(four).flatMap(measurementLines)).toContain(
      'mean of all seeds: total 4s, 20 failed requests, 50% of those sent during an outage',
    );
  });

  test('an outage that did not end is never a short one', () => {
    const endless = [runOf('1', [3], undefined, false)];
    expect(cellsOf(rowOf(endless))).toMatchObject({ total: 'did not end', longest: 'did not end' });
    expect(figuresJson([figuresOf(endless)])).toMatchObject({ measurements: [{ total: 'did not end' }] });
    expect(csvCells(figuresOf(endless))).toContainEqual(['web responds: longest (s)', 'Inf']);
  });

  test('a share is never rounded to none or all', () => {
    expect([0, 0.001, 0.304, 0.999, 1].map(percentText)).toEqual(['0%', '1%', '30%', '99%', '100%']);
  });
});

describe('layout', () => {
  test('one table has the title of each group above its first column', () => {
    expect(
      comparisonText([rowOf([runOf('1', [2], 21)], ['workers', '2'])], {})
        .split('\n')
        .slice(0, 3),
    ).toEqual([
      '                    outages of web responds                          recorded',
      '  workers  verdict  outages  total  longest  failed requests  share  deploy',
      '  2        passed   1        2s     2s       10               50%    21',
    ]);
  });

  test('with three settings, each measurement gets one table', () => {
    const row = rowOf(
      four,
      ['web.update-parallelism', '4'],
      ['web.update-order', 'start-first'],
      ['workers', '2'],
    );
    const [verdicts, measurement, records] = comparisonText([row], {}).split('\n\n');
    expect(verdicts).toMatch(/4 +start-first +2 +passed$/);
    expect(measurement).toMatch(
      /^outages of web responds\n.*4, start-first, 2 +3 of 4 +4s +4s +8s +8s +20 +50%$/s,
    );
    expect(records).toMatch(/^recorded: median \(range\)\n.*deploy/);
  });

  test('any comparison fits 100 columns, and loses no figure', () => {
    const word = fc.stringMatching(/^[a-z]{1,18}$/);
    const words = fc.array(word, { minLength: 1, maxLength: 8 }).map((all) => all.join(' '));
    const values = fc.array(fc.tuple(word, word), { minLength: 1, maxLength: 3 });
    const groups = fc.uniqueArray(fc.tuple(words, fc.integer({ min: 1, max: 20 })), {
      selector: ([title]) => title,
    });
    const property = fc.property(values, groups, words, (values, groups, failed) => {
      const figures = groups
        .flatMap(([group, size]) =>
          Array.from({ length: size }, (_, i) => ({ group, heading: `column ${i}` })),
        )
        .map((each, i) => ({ ...each, text: `<${i}>` }));
      const text = comparisonText([{ values, verdict: 'violated', failedProperties: [failed], figures }], {});
      expect(Math.max(...text.split('\n').map(widthOf))).toBeLessThanOrEqual(100);
      expect(text.match(/<\d+>/g) ?? []).toEqual(figures.map((each) => each.text));
    });
    fc.assert(property, { numRuns: 50 });
  });

  test('the page has the same figures, with the range of the seeds on a scale that includes 0', () => {
    const row = rowOf(four, ['workers', '2']);
    const { markup } = comparisonHtml([row]);
    expect(Array.from(markup.matchAll(/class="figure">([^<]*)/g), ([, text]) => text?.trim())).toEqual(
      row.figures.map(({ text }) => text),
    );
    expect(markup).toContain('4s <small>(0s to 8s)</small>');
    expect(markup).toContain('<i style="left:16.67%;width:75%"></i><b style="left:0%;width:100%"></b>');
  });
});

describe('CSV', () => {
  test.each([
    ['=1+1', `"'=1+1"`],
    ['@SUM(A1)', `"'@SUM(A1)"`],
    ['+1+1', `"'+1+1"`],
    ['-1+1', `"'-1+1"`],
    ['-1\n=2', `"'-1\n=2"`],
    ['-1.5', '-1.5'],
    ['a,"b"', '"a,""b"""'],
  ])('writes the text %j as %j, in a heading and in a cell', (text, written) => {
    expect(csvText([[[text, text]]])).toBe(`${written}\n${written}\n`);
  });

  test('keeps negative numbers, headings that occur twice, and columns that some rows lack', () => {
    const first = [['seed', '1']] as const;
    expect(csvText([first, [...first, ['seed', -3]]])).toBe('seed,seed (2)\n1,\n1,-3\n');
  });
});
