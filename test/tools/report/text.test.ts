// The one renderer of reports.

import { stripVTControlCharacters, styleText } from 'node:util';
import { expect, test } from 'vitest';
import { noColour, type Paint } from '../../../src/lab/base/screen.ts';
import { widthOf } from '../../../src/lab/base/wrap.ts';
import { reportHtml } from '../../../src/tools/report/html/report.ts';
import { reportMarkdown } from '../../../src/tools/report/markdown.ts';
import {
  codeRow,
  listed,
  numbered,
  onlyAt,
  type Report,
  row,
  verdictTags,
} from '../../../src/tools/report/report.ts';
import { reportText } from '../../../src/tools/report/text.ts';

const command = `swarmlab run a.sh --faults '${'crash worker1; '.repeat(9)}'`;
const entry = {
  title: 'title '.repeat(20).trim(),
  rows: [...row('why', '原因 reason '.repeat(20).trim()), ...codeRow('repeat', command)],
  shorter: [[]],
};
const table = [
  ['address', 'lost', 'data'],
  ['https://shop.example', 'down '.repeat(30).trim(), 'kept'],
];
const report: Report = {
  verdict: verdictTags.violated,
  headline: 'a.sh',
  addresses: { short: table, full: table, notes: [], answers: [], downServices: [] },
  entries: [entry],
  footer: ['20 seeds.', 'More: --verbose'],
};

test.each([50, 80, 100])('only a command is wider than %i columns, and no word is lost', (columns) => {
  const text = reportText(report, { paint: noColour, columns });
  expect(text.split('\n').filter((line) => widthOf(line) > columns)).toEqual([`  repeat  ${command}`]);
  expect([/title/g, /reason/g, /down/g].map((word) => text.match(word)?.length)).toEqual([20, 20, 30]);
});

test('colours do not change the layout', () => {
  const paint: Paint = (colour, text) => (colour ? styleText(colour, text, { validateStream: false }) : text);
  const text = reportText(report, { paint, columns: 100 });
  expect(text).toContain(paint('red', 'FAILED'));
  expect(stripVTControlCharacters(text)).toBe(reportText(report));
});

test('a long report shortens its last causes, and keeps the title of each', () => {
  const text = reportText({ ...report, entries: numbered(Array.from({ length: 10 }, () => [entry])) });
  expect(text.split('\n').length).toBeLessThanOrEqual(40);
  expect(text.match(/^cause \d+/gm)).toHaveLength(10);
  expect(text).toMatch(/cause 1 .*repeat.*cause 2 /s);
});

test('text from a file moves no cursor, and starts no command of GitHub Actions', () => {
  const text = reportText({ ...report, headline: `a\u001b[2J\nb ${'::error '.repeat(30)}` });
  expect(text).toContain(String.raw`a\x1b[2J\x0ab`);
  expect(text).not.toMatch(/^\s*::/m);
});

test('each format shows the parts of its level, and no others', async () => {
  const rows = [
    ...row('a', 'bothrow'),
    ...onlyAt('short', row('b', 'shortrow')),
    ...onlyAt('full', row('c', 'fullrow')),
  ];
  const levels: Report = {
    verdict: verdictTags.violated,
    headline: 'a.sh',
    entries: numbered([
      [
        { title: 'bothentry', rows },
        { title: 'fullentry', rows: [] },
      ],
    ]),
    notes: row('note', 'shortnote'),
    footer: ['shortfooter'],
    facts: ['fullfact'],
    sections: [listed('Heading', ['fullitem'])],
    hints: row('', 'fullhint'),
  };
  const partsIn = (text: string) =>
    new Set(text.match(/\b(both|short|full)(row|entry|note|footer|fact|item|hint)\b/g));
  expect(partsIn(reportText(levels))).toEqual(
    new Set(['bothentry', 'bothrow', 'shortrow', 'shortnote', 'shortfooter']),
  );
  const full = new Set(['bothentry', 'bothrow', 'fullrow', 'fullentry', 'fullfact', 'fullitem', 'fullhint']);
  for (const text of [
    reportText(levels, { level: 'full' }),
    reportMarkdown(levels),
    await reportHtml('', levels),
  ])
    expect(partsIn(text)).toEqual(full);
});
