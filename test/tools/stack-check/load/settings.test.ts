// Reading swarmlab.yml.

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { readSettings } from '../../../../src/tools/project/load/settings.ts';

const read = (text: string) => readSettings(text, 'swarmlab.yml');

test('images, and accepted findings', () => {
  const settings = read(`
workers: 5
images:
  shop/api: { responds_after: 12s, stops_in: ignores, writer: single, data: [/data] }
accept:
  - { finding: data-left-behind, service: cache, reason: it fills again }
`);
  expect(settings).toEqual({
    workers: 5,
    images: new Map([
      ['shop/api', { respondsAfter: '12s', stopsIn: 'ignores', writer: 'single', data: ['/data'] }],
    ]),
    roles: new Map(),
    storage: new Map(),
    labels: new Map(),
    properties: [],
    accept: [{ finding: 'data-left-behind', service: 'cache', reason: 'it fills again' }],
    acceptedCaveats: [],
    survive: [],
  });
});

test('the old words of a stored file mean the same as the current ones', () => {
  const stored = read(`
images: { api: { answers_after: 12s }, promises: { memory: 1g } }
properties: [all back]
promises: [answers answers within 5s]
accept: [{ weakness: no-room, service: weakness, reason: all back }, { caveat: not-exposed, subject: api answers, reason: x }]
`);
  const current = read(`
images: { api: { responds_after: 12s }, promises: { memory: 1g } }
properties: [all converged, answers responds within 5s]
accept: [{ finding: no-room, service: weakness, reason: all back }, { caveat: not-exposed, subject: api responds, reason: x }]
`);
  expect(stored).toEqual(current);
});

test('an empty file, or one with comments alone, has no settings', () => {
  for (const text of ['', '# later\n']) expect(read(text).images.size).toBe(0);
});

test.each([
  ['accept: [{ finding: data-left-behind }]', 'swarmlab.yml.accept[0] needs a reason'],
  ['accept: [{ finding: data-left, reason: x }]', 'did you mean data-left-behind?'],
  ['images: { shop/api: { respond_after: 12s } }', 'did you mean responds_after?'],
  ['images: { shop/api: { responds_after: soon } }', 'swarmlab.yml.images.shop/api.responds_after'],
  ['accept: [{ reason: x }]', 'swarmlab.yml.accept[0] needs a finding'],
  ['accept: [{ finding: no-room, weakness: no-room, reason: x }]', 'weakness'],
  ['images: { api: { responds_after: 1s, answers_after: 2s } }', 'answers_after'],
  ['workers: 2\npromises:\n  - leader\n  - web answer', 'swarmlab.yml:4: '],
  [
    'properties: [leader, node worker1 redy]',
    'swarmlab.yml.properties[1]: node NODE STATE: a state is one of',
  ],
  ['images: {', 'swarmlab.yml:1: '],
  ['zero_downtime: web', 'must be true or a list of services'],
  ['accept: [{ finding: no-room, severity: low, reason: x }]', 'severity'],
  ['- a list', 'swarmlab.yml must be an object'],
])('%s is refused', (text, complaint) => {
  expect(() => read(text)).toThrow(complaint);
});

test('the example of docs/reference/stack-check.md can be copied', () => {
  const [, example = ''] =
    /^```yaml [^\n]*\n(images:.*?)^```/ms.exec(readFileSync('docs/reference/stack-check.md', 'utf8')) ?? [];
  expect(read(example)).toMatchObject({
    workers: 5,
    survive: ['any 2 workers'],
    properties: ['api responds within 5s'],
    accept: [{ finding: 'data-left-behind', service: 'cache' }],
  });
});
