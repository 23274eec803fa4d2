// What an operator says besides the stack file.

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { readSettings } from '../../src/stack-check/settings.ts';

const read = (text: string) => readSettings(text, 'swarmlab.yml');

test('images, and weaknesses that are accepted', () => {
  const settings = read(`
workers: 5
images:
  shop/api: { answers_after: 12s, stops_in: ignores, writer: single, data: [/data] }
accept:
  - { weakness: data-left-behind, service: cache, reason: it fills again }
`);
  expect(settings).toEqual({
    workers: 5,
    images: new Map([
      ['shop/api', { answersAfter: '12s', stopsIn: 'ignores', writer: 'single', data: ['/data'] }],
    ]),
    promises: [],
    accept: [{ weakness: 'data-left-behind', service: 'cache', reason: 'it fills again' }],
    survive: [],
  });
});

test('an empty file, or one with comments alone, says nothing', () => {
  for (const text of ['', '# later\n']) expect(read(text).images.size).toBe(0);
});

test.each([
  ['accept: [{ weakness: data-left-behind }]', 'swarmlab.yml.accept[0] needs a reason'],
  ['accept: [{ weakness: data-left, reason: x }]', 'did you mean data-left-behind?'],
  ['images: { shop/api: { answer_after: 12s } }', 'did you mean answers_after?'],
  ['images: { shop/api: { answers_after: soon } }', 'swarmlab.yml.images.shop/api.answers_after'],
  ['images: {', 'swarmlab.yml: '],
  ['- a list', 'swarmlab.yml must be an object'],
])('%s is refused', (text, complaint) => {
  expect(() => read(text)).toThrow(complaint);
});

test('the example of docs/checking.md can be copied', () => {
  const [, example = ''] =
    /^```yaml\n(images:.*?)^```/ms.exec(readFileSync('docs/checking.md', 'utf8')) ?? [];
  expect(read(example)).toMatchObject({
    workers: 5,
    survive: ['any 2 workers'],
    accept: [{ service: 'cache' }],
  });
});
