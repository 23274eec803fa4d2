// The one renderer of reports.

import { stripVTControlCharacters } from 'node:util';
import { expect, test } from 'vitest';
import { colourCodes, noColour, type Paint } from '../../../src/lab/base/screen.ts';
import { widthOf } from '../../../src/lab/base/wrap.ts';
import { type Brief, codeRow, numbered, row, verdictTags } from '../../../src/tools/brief/brief.ts';
import { briefText } from '../../../src/tools/brief/text.ts';

const command = `swarmlab run a.sh --faults '${'crash worker1; '.repeat(9)}'`;
const entry = {
  title: 'title '.repeat(20).trim(),
  rows: [...row('why', '原因 reason '.repeat(20).trim()), ...codeRow('repeat', command)],
  shorter: [[]],
};
const brief: Brief = {
  verdict: verdictTags.violated,
  headline: 'a.sh',
  table: [
    ['address', 'lost', 'data'],
    ['https://shop.example', 'down '.repeat(30).trim(), 'kept'],
  ],
  entries: [entry],
  footer: ['20 seeds.', 'More: --verbose'],
};

test.each([50, 80, 100])('only a command is wider than %i columns, and no word is lost', (columns) => {
  const text = briefText(brief, { paint: noColour, columns });
  expect(text.split('\n').filter((line) => widthOf(line) > columns)).toEqual([`  repeat  ${command}`]);
  expect([/title/g, /reason/g, /down/g].map((word) => text.match(word)?.length)).toEqual([20, 20, 30]);
});

test('colours do not change the layout', () => {
  const paint: Paint = (colour, text) => (colour ? `\u001b[${colourCodes[colour]}m${text}\u001b[0m` : text);
  const text = briefText(brief, { paint, columns: 100 });
  expect(text).toContain(paint('red', 'FAILED'));
  expect(stripVTControlCharacters(text)).toBe(briefText(brief));
});

test('a long brief shortens its last causes, and keeps the title of each', () => {
  const text = briefText({ ...brief, entries: numbered(Array.from({ length: 10 }, () => entry)) });
  expect(text.split('\n').length).toBeLessThanOrEqual(40);
  expect(text.match(/^cause \d+/gm)).toHaveLength(10);
  expect(text).toMatch(/cause 1 .*repeat.*cause 2 /s);
});

test('text from a file moves no cursor, and starts no command of GitHub Actions', () => {
  const text = briefText({ ...brief, headline: `a\u001b[2J\nb ${'::error '.repeat(30)}` });
  expect(text).toContain(String.raw`a\x1b[2J\x0ab`);
  expect(text).not.toMatch(/^\s*::/m);
});
